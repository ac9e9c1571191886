"""The books' index: which terms it has, and where each one leads."""

import pytest
from ebook.books import course_books
from ebook.index import make_index
from ebook.markup import element
from ebook.terms import Finder, Term

pytestmark = pytest.mark.slow

LEASE = Term("lease", ("leases", "leased"), home="locks", home_number=5)


@pytest.fixture(scope="module")
def books():
    return course_books()


@pytest.fixture
def terms(books):
    return books["core"].terms


@pytest.mark.parametrize(
    ("words", "home"),
    [
        ("fencing token", "fencing-tokens"),
        ("deadlock", "pessimistic-locking"),
        ("two-phase commit", "two-phase-commit"),
        ("2PC", "two-phase-commit"),
        ("TTL", "distributed-locks"),
        ("CDN", "caches-and-cdns"),
        ("write skew", "race-conditions"),
        ("Little’s law", "cascading-failures"),
        ("CRDT", "write-conflicts"),
        ("linearizability", "linearizability"),
        # Several chapters define these, and the glossary's link decides.
        ("lease", "distributed-locks"),
        ("idempotency key", "idempotency-and-queues"),
        ("token bucket", "design-rate-limiter"),
        *((product, "") for product in ("Redis", "PostgreSQL", "Kafka", "DynamoDB")),
    ],
)
def test_a_term_belongs_to_the_chapter_that_teaches_it(terms, words, home):
    assert [term.home for term, _, _ in Finder(terms).find(words)] == [home]


def test_a_terms_chapter_has_the_number_that_the_whole_course_prints(books, terms):
    whole = books["whole"]
    numbers = {term.home: str(term.home_number) for term in terms if term.home}

    assert numbers == {page: whole.number(page) for page in numbers}
    assert len(numbers) > 30


def test_only_whole_terms_are_found(terms):
    text = "A leader lease fills a cap. Charge the card, client! Read-your-writes, TTL"

    assert list(Finder(terms).count([text])) == [
        "leader lease",
        "read your writes",
        "time to live",
    ]


def test_a_news_feeds_follower_isnt_a_replica(terms):
    texts = {"design-news-feed": "<strong>follower</strong>", "raft": "follower"}

    assert indexed(texts, terms)[0]["follower"].startswith("follower, raft;")


def indexed(texts, terms):
    """Return each entry's text by its first word, the index, and the pages."""
    pages = {
        name: element(f"<article><h1>{name}: why?</h1>{text}</article>")
        for name, text in texts.items()
    }
    index = make_index(pages, terms)
    entries = (" ".join(entry.text.split()) for entry in index.select(".entry"))
    return {entry.split()[0].rstrip(","): entry for entry in entries}, index, pages


def test_the_definition_comes_first_and_a_passing_mention_not_at_all():
    texts = {
        "early": "<p>A <strong>lease</strong>, leased.</p>",
        "passing": "<p>A lease.</p><pre>lease lease lease</pre>",
        "locks": "<section>A lease, a lease, a lease, a lease, a lease.</section>"
        "<section>A lease is a lock. <strong>Leases</strong> end.</section>",
        "quizzed": '<div class="answers">lease lease lease</div>',
        "late": "<section><h2>Why a lease?</h2></section>",
    }
    entries, index, pages = indexed(texts, [LEASE])
    (definition,) = index.select("b > a")

    assert entries == {"lease": "lease, locks, early, late"}
    assert definition["href"] == "locks.html#index-lease"
    assert pages["locks"].select_one("#index-lease").text == "Leases"


@pytest.mark.parametrize("kind", ["question", "exercise", "hints", "answers"])
def test_the_index_never_leads_to_what_would_give_an_answer_away(kind):
    discussion = "A <strong>lease</strong> is leased, and leases end."
    texts = {"locks": discussion, "quizzed": f'<div class="{kind}">{discussion}</div>'}

    assert indexed(texts, [LEASE])[0] == {"lease": "lease, locks"}


def test_marking_several_terms_leaves_the_text_as_it_was():
    text = "Redis has a lease & a TTL."
    terms = [LEASE, Term("time to live", ("TTL",)), Term("Redis", is_product=True)]
    entries, _, pages = indexed({"a": f"<p>{text}</p>"}, terms)

    assert pages["a"].p.text == text
    assert [each.text for each in pages["a"]("span")] == ["Redis", "lease", "TTL"]
    assert entries["TTL"] == "TTL (time to live), a"


@pytest.mark.parametrize(
    ("words", "bold"), [("lease", 0), ("<strong>lease</strong>", 1)]
)
def test_a_book_without_the_defining_chapter_names_it(words, bold):
    entries, index, _ = indexed({"a": f"<p>A {words}.</p>"}, [LEASE])

    assert entries == {"lease": "lease, a; whole course, ch. 5"}
    assert len(index.select("b")) == bold


def test_a_product_leads_to_the_few_chapters_that_say_most_about_it():
    texts = {f"c{n}": "Redis " * (n * 7 % 20) for n in range(20)}
    entries, _, _ = indexed(texts, [Term("Redis", is_product=True)])

    assert entries == {"Redis": "Redis c2 c5 c8 c11 c14 c17"}
