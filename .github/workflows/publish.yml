name: publish
on:
  # Nothing is published that a test has not run.
  workflow_run:
    workflows: [test]
    types: [completed]
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
  pages: read
concurrency:
  group: pages
  cancel-in-progress: false # a deployment that has begun comes to its end
jobs:
  build:
    # A test of a pull request publishes nothing, nor does one of an older commit.
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (github.event.workflow_run.conclusion == 'success' &&
      github.event.workflow_run.event == 'push' &&
      github.event.workflow_run.head_sha == github.sha)
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.event.workflow_run.head_sha || github.sha }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version: "3.14"
          cache: pip
      - id: pages
        uses: actions/configure-pages@v6
      - run: make .venv/ebook.stamp tools/runpage/node_modules
      - name: Name the files that aren't published
        run: PYTHONPATH=. .venv/bin/python tools/left_out.py
      - run: .venv/bin/jupyter-book build . -W -n --keep-going
        env:
          # The addresses of this very repository, whoever has forked it.
          COURSE_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
          COURSE_BRANCH: ${{ github.event.workflow_run.head_branch || github.ref_name }}
          COURSE_SITE_URL: ${{ steps.pages.outputs.base_url }}
      - name: Check that the site has Run buttons
        run: ls _build/html/_static/run/*/worker.js
      - name: Offer the release wheel next to the site's zip
        run: |
          LOCKS_WHEEL_SITE=_build/html .venv/bin/python -m pip wheel --no-deps -w dist .
          cp dist/*.whl _build/html/
          echo "Install with \`pip install $SITE_URL/$(basename dist/*.whl)\`" >> "$GITHUB_STEP_SUMMARY"
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      # After the wheel, which doesn't carry the books.
      - name: Make the PDF and EPUB books, and offer them on the site
        id: books
        continue-on-error: true
        timeout-minutes: 20
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends fonts-sil-charis fonts-liberation fonts-dejavu
          .venv/bin/python -m ebook
        env:
          CHROMIUM: /usr/bin/google-chrome
          COURSE_SITE_URL: ${{ steps.pages.outputs.base_url }}
      - name: Warn that books are missing
        if: steps.books.outcome == 'failure'
        run: |
          echo "::warning::A book failed to build, so the site is published without it."
          echo "**A book failed to build.** The site is published without it." >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: _build/html
  deploy:
    needs: build
    # Only here, where no third-party package is installed.
    permissions:
      pages: write
      id-token: write
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
