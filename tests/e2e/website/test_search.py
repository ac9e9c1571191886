"""The search leads to the section on the subject, and gives no answer away."""

import json
import re
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from locks_and_quorums.website.serving import serve

from ..accessibility import violations_in_both_modes
from ..pages import CHAPTERS
from ..traffic import Traffic

pytestmark = pytest.mark.weekly

# The page that a reader who searches for these words wants first.
WANTED = {
    "lease": "book/distributed-locks.html",
    "leases": "book/distributed-locks.html",
    "lost update": "book/race-conditions.html",
    "FOR UPDATE": "book/pessimistic-locking.html",
    '"FOR UPDATE"': "book/pessimistic-locking.html",
    "deadlock": "book/pessimistic-locking.html",
    "fencing": "book/fencing-tokens.html",
    "redlock": "book/redlock.html",
    "race": "book/race-conditions.html",
    "version column": "book/optimistic-locking.html",
    "skip locked": "book/pessimistic-locking.html",
    "linearizable": "book/linearizability.html",
}


@pytest.fixture
def results(page, server):
    """Search for words; return the list items of the pages that were found."""

    def search(words, at=server):
        page.goto(f"{at}/search.html?q={words.replace(' ', '+')}")
        expect(page.locator("#search-summary")).to_contain_text(
            re.compile("page|No results")
        )
        return page.locator("#search-results li")

    return search


@pytest.mark.parametrize("words", WANTED)
def test_the_page_on_the_subject_is_first(results, words):
    link = results(words).first.locator("a").first

    assert link.get_attribute("href").split("?")[0] == WANTED[words]


# Ordinary queries, and the pages that teach each term.
SHARDING = "sharding"
SHARD_KEYS = "shard-keys"
OPTIMISTIC = "optimistic-locking"
TAUGHT_IN = {
    "2PC": ["two-phase-commit"],
    "two-phase commit": ["two-phase-commit"],
    "sharding": [SHARDING],
    "hot partition": [SHARDING],
    "throughput": [SHARDING],
    "consistent hashing": [SHARD_KEYS],
    "virtual nodes": [SHARD_KEYS],
    "idempotency": ["idempotency-and-queues"],
    "dead-letter queue": ["idempotency-and-queues"],
    "isolation levels": ["race-conditions"],
    "CRDT": ["write-conflicts"],
    "vector clock": ["write-conflicts"],
    "split brain": ["split-brain"],
    "leader election": ["split-brain", "raft"],
    "Raft": ["raft-commit", "raft"],
    "race condition": ["race-conditions"],
    "write skew": ["race-conditions", OPTIMISTIC],
    "replication lag": ["lab-how-fresh-is-a-copy", "single-leader"],
    "WAL": ["single-leader", "read-your-writes"],
    "read replica": ["consistency-levels"],
    "fencing token": ["fencing-tokens"],
    "compare-and-swap": ["fencing-tokens", OPTIMISTIC],
    "optimistic locking": [OPTIMISTIC],
    "pessimistic locking": ["pessimistic-locking"],
    "deadlock": ["pessimistic-locking"],
    "MVCC": ["pessimistic-locking"],
    "distributed lock": ["distributed-locks"],
    "CAP theorem": ["cap-theorem"],
    "saga": ["checkout-across-services"],
    "outbox": ["checkout-across-services"],
    "compensation": ["checkout-across-services"],
    "dual write": ["checkout-across-services"],
    "phantom": ["pessimistic-locking"],
    "gap lock": ["pessimistic-locking"],
    "check-then-act": ["race-conditions"],
    "critical section": ["race-conditions", "distributed-locks"],
    "snapshot isolation": ["race-conditions"],
    '"ON CONFLICT"': ["atomic-updates"],  # unquoted, "on" is ignored
    "contention": ["optimistic-locking"],
    "secondary index": ["shard-keys"],
    "rebalancing": ["shard-keys"],
    "scatter-gather": ["sharding"],
    "version vector": ["write-conflicts"],
    "heartbeat": ["network-partitions"],
    "failure detector": ["network-partitions"],
    "bulkhead": ["cascading-failures"],
    "jitter": ["cascading-failures"],
    "load shedding": ["cascading-failures"],
    "retry budget": ["cascading-failures"],
    "thundering herd": ["cascading-failures", "caches-and-cdns"],
    "backpressure": ["cascading-failures"],
    "fallback": ["circuit-breakers"],
    "gossip": ["eventual-consistency"],
    "anti-entropy": ["eventual-consistency"],
    "Merkle tree": ["eventual-consistency"],
    "Paxos": ["raft", "consensus"],
    "FLP": ["consensus"],
    "LSN": ["read-your-writes"],
    "eviction": ["distributed-locks", "caches-and-cdns"],
    "NTP": ["clock-skew"],
    "TrueTime": ["clock-skew"],
    "stampede": ["caches-and-cdns"],
    "quorum": ["quorums"],
}


def first_hit(found):
    url = urlsplit(found.first.locator("a").first.get_attribute("href"))
    return Path(url.path).stem, url.fragment


@pytest.mark.parametrize("query", TAUGHT_IN)
def test_a_section_that_teaches_the_term_is_first(results, query):
    name, anchor = first_hit(results(query))

    assert name in TAUGHT_IN[query]
    assert not re.search("^question|interview|sources", anchor)


@pytest.mark.parametrize(
    ("query", "same"),
    [
        ("OCC", "optimistic locking"),
        ("CAS", "compare-and-set"),
        ("multi-master replication", "multi-leader replication"),
        ("What is a CRDT?", "CRDT"),
    ],
)
def test_another_wording_finds_the_same_page(results, query, same):
    assert first_hit(results(query))[0] == first_hit(results(same))[0]


def test_quotes_turn_synonyms_off(results):
    assert results("linearisable").count() > 0
    assert results('"linearisable"').count() == 0


def test_a_secondary_topic_leads_to_its_section_not_the_top(results):
    assert first_hit(results("secondary index"))[1]


def test_a_result_leads_to_its_section_and_marks_the_words_there(results, page):
    results("two-phase commit").first.locator("a").first.click()
    page.wait_for_url(re.compile(r"/book/[^?]*#"))
    anchor = page.url.split("#")[1]

    expect(page.locator(f"[id='{anchor}'] .highlighted").first).to_be_in_viewport()


def test_letters_inside_of_other_words_are_not_found(results, page):
    shown = [text.lower() for text in results("lease").all_inner_texts()]
    marked = {text.lower() for text in page.locator("mark").all_inner_texts()}

    assert shown
    assert marked <= {"lease", "leases", "leased"}
    # "least" and "release" have the letters.
    results("eas")
    expect(page.locator("#search-summary")).to_contain_text("No results")


def test_a_phrase_in_quotation_marks_is_found_as_it_is(results):
    words = results("update lost").count()
    assert words > 0
    assert results('"update lost"').count() == 0
    found = results('"lost update"')
    assert 0 < found.count() < words
    for each in found.all():
        assert re.search(r"lost\s+update", each.inner_text(), re.IGNORECASE)


def test_an_excerpt_is_prose_with_the_words_marked(results):
    excerpt = results("FOR UPDATE").first.locator(".context").first
    text = excerpt.inner_text()

    assert excerpt.locator("mark").count() > 0
    assert len(text) < 240
    assert not re.search(r"Repository|Suggest edit|[a-z](UPDATE|SELECT)", text)


@pytest.fixture
def question(page, server):
    """Open a chapter; return the id of its last question and a few of its words."""
    page.goto(f"{server}/{CHAPTERS[0]}.html")
    form = page.locator("form[data-question]").last
    words = form.locator("legend").text_content().split()
    return form.get_attribute("data-question"), " ".join(words[:5])


@pytest.mark.parametrize("asked", ["its id", "its words"])
def test_a_question_is_found_and_its_link_leads_to_it(results, page, question, asked):
    name, words = question
    found = results(name if asked == "its id" else f'"{words}"')
    found.locator(f"a[href*='{CHAPTERS[0]}'][href*='#question-{name}']").first.click()

    expect(page.locator(f"form[data-question='{name}']")).to_be_in_viewport()


SECRETS = """async (address) => {
  const source = await (await fetch(address)).text();
  const page = new DOMParser().parseFromString(source, "text/html");
  const kinds = ".sc-explanation, .sc-why, .sc-belief, [data-reveal], "
    + "[data-usual] details, [data-usual] .sc-stronger ~ dd ~ dd, [data-task] details";
  const bare = text => text.replace(/\\s+/g, " ").trim();
  const said = [...page.querySelectorAll(kinds)]
    .flatMap(each => each.textContent.split(/[.:;?!]/)).map(bare)
    .filter(sentence => sentence.split(" ").length > 5);
  const asked = [...page.querySelectorAll("legend:not([data-mock] *)")]
    .map(each => bare(each.textContent));
  // A prediction's answer repeats one of its options, and all of those are public.
  const options = [...page.querySelectorAll("[data-when=before] label")]
    .map(each => each.textContent).join(" ");
  const article = page.querySelector("article");
  article.querySelectorAll("form, [data-usual], [data-reveal], [data-task]")
    .forEach(each => each.remove());
  return [said, bare(`${article.textContent} ${options}`), asked];
}"""


def test_no_answer_is_in_what_the_search_knows(page, server):
    known = page.request.get(f"{server}/_static/sections.js").text()
    secrets, questions, prose = [], [], ""
    page.goto(f"{server}/search.html")
    for name in [*CHAPTERS, "book/glossary", "book/references"]:
        said, others, asked = page.evaluate(SECRETS, f"{server}/{name}.html")
        prose += others
        if name in CHAPTERS:
            secrets += said
            questions += asked

    assert len(questions) > 100
    for question in questions:
        assert json.dumps(question, ensure_ascii=False)[1:-1] in known
    assert len(secrets) > 100
    # What a chapter's running text, the glossary or a title says as well is no secret.
    assert [each for each in secrets if each in known and each not in prose] == []


def test_words_that_stand_in_no_section_together_are_still_found(results, page):
    assert results("redlock oversold buyers").count() > 0
    expect(page.locator("#search-summary")).to_contain_text("partial matches")


def test_axe_finds_nothing_in_results(page, server):
    page.goto(f"{server}/search.html?q=lost+update")
    expect(page.locator("#search-results mark").first).to_be_visible()

    assert violations_in_both_modes(page) == []


def test_nothing_found_is_said_without_a_list(results, page):
    assert results("xyzzy").count() == 0
    expect(page.locator("#search-summary")).to_contain_text(
        re.compile("No results.*xyzzy")
    )


def test_a_misspelling_says_what_was_searched_for_instead(results, page):
    expect(results("quorom").locator("mark").first).to_contain_text("uorum")
    expect(page.locator("#search-summary")).to_contain_text(
        re.compile("No results.*quorom.*pages.*quorum")
    )


def test_a_respelling_links_to_the_matches_of_what_was_typed(results, page):
    summary = page.locator("#search-summary")
    results("sloppy quorom <a>")
    expect(summary).to_contain_text(re.compile("every word.*quorom <a>.*quorum"))
    expect(summary).not_to_contain_text("No results")

    summary.get_by_role("link").click()
    expect(summary).to_contain_text(re.compile(r"quorom <a>.*\d+ pages? with partial"))
    expect(summary).not_to_contain_text("quorum")
    expect(page.locator("#search-results mark").first).to_contain_text("loppy")


def test_what_is_typed_is_no_markup_and_no_pattern(results, page):
    for typed in ("<img src=x>", '"(a+"', "count(*)", "\\"):
        results(typed.replace("+", "%2B"))
        assert page.locator("#search-results img").count() == 0


def test_from_a_file_the_search_finds_pages_and_excerpts(results, page, site):
    found = results("fencing", at=site.as_uri())

    assert found.locator(".context mark").count() > 0
    found.first.locator("a").first.click()
    expect(page.locator("article .highlighted").first).to_be_visible()


def test_below_a_path_the_results_lead_to_pages(results, page, site, tmp_path):
    (tmp_path / "mybook").symlink_to(site)
    with serve(tmp_path) as address:
        results("fencing", at=f"{address}/mybook").first.locator("a").first.click()
        page.wait_for_url(re.compile("/mybook/book/"))


@pytest.mark.usefixtures("context")
def test_pages_load_nothing_of_the_search_before_it_is_asked(page, server):
    asked, traffic = [], Traffic(page)
    page.on("request", lambda request: asked.append(request.url))
    page.goto(f"{server}/book/race-conditions.html")
    traffic.wait_until_quiet()
    assert not [url for url in asked if re.search("search|sections|language", url)]
    page.goto(f"{server}/search.html")
    traffic.wait_until_quiet()

    assert not [url for url in asked if "sections.js" in url]


@pytest.mark.parametrize("width", [320, 360])
def test_long_words_of_code_break_in_results(results, page, width):
    page.set_viewport_size({"width": width, "height": 740})
    results("lost update")
    page.add_style_tag(
        content="* {letter-spacing: .12em !important; word-spacing: .16em !important}"
    )

    assert page.evaluate("document.scrollingElement.scrollWidth") <= width


def test_the_key_slash_is_left_to_the_browser(page, server):
    page.goto(f"{server}/book/race-conditions.html")
    page.evaluate(
        "addEventListener('keydown', ({ defaultPrevented }) => {"
        " window.taken = defaultPrevented })"
    )
    page.keyboard.press("/")

    assert page.evaluate("window.taken") is False


# What the words that were searched for mark on the page.


@pytest.fixture
def marked(page, server):
    """Open a page whose article is some HTML, from a result; return the page."""

    def mark(html, *terms):
        def answer(route):
            found = route.fetch()
            body = re.sub(
                r"(<article[^>]*>).*</article>",
                lambda match: f"{match[1]}{html}</article>",
                found.text(),
                flags=re.DOTALL,
            )
            route.fulfill(response=found, body=body)

        page.route("**/references.html?*", answer)
        query = "&".join(f"highlight={term}" for term in terms or ["lease"])
        page.goto(f"{server}/book/references.html?{query}")
        return page

    return mark


SOUND = "<p>A lease is no lock.</p>"


@pytest.mark.parametrize(
    "html",
    [
        "<svg role='img'><title>One lease</title><text>lease</text></svg>",
        "<figure><p>lease</p><button>lease</button></figure>",
        "<math><mi>lease</mi></math>",
        "<select><option>lease</option></select>",
        "<textarea>lease</textarea>",
        "<button>lease</button>",
        "<script type='text/plain'>lease</script>",
        "<p>release, leases, at least, leaseholder</p>",
    ],
)
def test_what_is_no_word_of_the_prose_is_left_alone(marked, html):
    page = marked(html + SOUND)

    assert page.locator(".highlighted").all_text_contents() == ["lease"]
    assert page.locator("p .highlighted").count() == 1


def test_a_word_is_marked_wherever_it_stands(marked):
    page = marked(
        "<p>Lease, (lease) lease.</p><figure><svg></svg><figcaption>lease</figcaption>"
        "</figure><pre><span>a_lease</span> = lease</pre>"
    )

    assert page.locator(".highlighted").count() == 5


def test_a_phrase_is_marked_over_several_elements(marked):
    page = marked(
        "<p><code><span>FOR</span> <span>UPDATE</span></code> for you</p>", "for+update"
    )

    assert page.locator(".highlighted").all_text_contents() == ["FOR", "UPDATE"]


def test_signs_of_a_pattern_are_plain_signs(marked):
    page = marked("<p>SELECT a.* FROM ab</p>", "a.*")

    assert page.locator(".highlighted").count() <= 1
    assert page.locator("article").inner_text() == "SELECT a.* FROM ab"


def test_nothing_is_marked_outside_of_the_article(page, server):
    page.goto(f"{server}/book/distributed-locks.html?highlight=lock")

    assert page.locator("article .highlighted").count() > 0
    assert page.locator(".highlighted:not(article *)").count() == 0


CONTRAST = """mark => {
  const parts = (text) => text.match(/[\\d.]+/g).slice(0, 3).map(Number);
  const light = (text) => parts(text).map(v => v / 255)
    .map(v => v <= .04045 ? v / 12.92 : ((v + .055) / 1.055) ** 2.4)
    .reduce((sum, v, n) => sum + v * [.2126, .7152, .0722][n], 0);
  const style = getComputedStyle(mark);
  const both = [light(style.color), light(style.backgroundColor)].sort((a, b) => b - a);
  return (both[0] + .05) / (both[1] + .05);
}"""


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_what_is_marked_can_be_read(open_page, server, scheme):
    page = open_page(color_scheme=scheme)
    page.goto(f"{server}/book/distributed-locks.html?highlight=lock")
    for mark in page.locator("article .highlighted").all():
        assert mark.evaluate(CONTRAST) >= 4.5, mark.evaluate("e => e.outerHTML")


@pytest.mark.parametrize("way", ["button", "Escape"])
def test_marks_go_and_leave_the_page_as_it_was(page, server, way):
    name = "book/race-conditions.html"
    page.goto(f"{server}/{name}")
    before = page.locator("main").inner_html()
    page.goto(f"{server}/{name}?highlight=lock")
    expect(page.locator(".highlighted:visible").first).to_be_visible()
    assert "highlight=" not in page.url
    if way == "button":
        page.get_by_role("button", name="Clear search highlights").click()
    else:
        page.keyboard.press("Escape")

    assert page.locator(".highlighted, .highlight-link").count() == 0
    assert page.locator("main").inner_html() == before
