"""The design workbench and the checklist, as a reader uses them."""

import json
import random

import pytest
from playwright.sync_api import expect

from locks_and_quorums.workbench import (
    BRIEF_START,
    BRIEFS,
    FAULTS,
    PRESETS,
    SERVICES,
    Choice,
    broken,
    change,
    cheapest_safe,
    latency,
    options,
    review,
    served,
    solve,
)

from ..accessibility import violations_in_both_modes
from ..conftest import pasted
from ..designing import CHECKLIST, PHONE, PRINTED, WORKBENCH, link, records

pytestmark = pytest.mark.slow


@pytest.fixture
def phone(open_page, server):
    page = open_page(viewport=PHONE, reduced_motion="reduce")
    page.goto(server + WORKBENCH)
    return page


def press(page, name):
    page.locator(".wb").last.get_by_role("button", name=name, exact=True).first.click()


def choose(page, **fields):
    for field, value in fields.items():
        page.select_option(f".wb select[name={field}]", value)


def score(page, name):
    return page.locator(f"[data-score={name}]")


def save_brief(page, name, design, accept):
    record = {"at": 1, "setup": link(design).removeprefix("#design="), "accept": accept}
    entry = {f"locks-and-quorums:v1:design:brief-{name}": json.dumps(record)}
    page.evaluate("(entry) => { Object.assign(localStorage, entry); }", entry)
    page.reload()


@pytest.mark.weekly
def test_from_eventual_everywhere_to_safe(phone):
    press(phone, "Free play")
    press(phone, "Eventual everywhere")
    expect(score(phone, "broken")).to_have_text("15 of 15")
    for service, fields, remaining in [
        ("payment", {"ack": "majority", "write": "key"}, "13 of 15"),
        ("order", {"ack": "majority", "write": "key"}, "11 of 15"),
        ("inventory", {"ack": "majority", "write": "atomic-key"}, "9 of 15"),
        (
            "profile",
            {"read": "session", "ack": "majority", "write": "copy-key"},
            "6 of 15",
        ),
        (
            "cart",
            {"read": "session", "ack": "majority", "write": "merge-key"},
            "2 of 15",
        ),
        ("catalog", {"ack": "majority", "write": "confirm"}, "1 of 15"),
        ("search", {"write": "fallback"}, "Safe"),
    ]:
        phone.click(f"[data-move={service}]")
        choose(phone, **fields)
        expect(score(phone, "broken")).to_have_text(remaining)
    phone.reload()
    expect(phone.locator("[data-score]")).to_have_text(["Safe", "688 ms", "4 of 10"])
    expect(phone.locator(".wb [data-node]", has_text="safe")).to_have_count(7)
    assert violations_in_both_modes(phone, ".wb") == []


@pytest.mark.weekly
def test_the_tour_resumes_and_leads_into_free_play(phone):
    for fields in [
        {"read": "session"},
        {"write": "copy"},
        {"ack": "leader", "write": "key"},
        {"ack": "majority"},
        {"ack": "leader", "write": "cas"},
    ]:
        expect(phone.locator("[data-holds=false]")).to_have_count(1)
        choose(phone, **fields)
        press(phone, "Next problem")
    phone.reload()
    choose(phone, write="merge")
    expect(phone.locator("[data-invariant=lost-item][data-holds=true]")).to_be_visible()
    press(phone, "Finish the tour")
    phone.reload()
    expect(phone.locator(".wb li")).to_have_count(6)
    expect(phone.locator(".wb select").first).to_have_count(0)
    assert violations_in_both_modes(phone, ".wb") == []
    press(phone, "Go to free play")
    expect(phone.locator("#wb-write")).to_have_value("key")


@pytest.mark.weekly
def test_a_counterexample_loads_on_demand_and_plays(phone):
    phone.route(
        "**/stale-profile.js",
        lambda route: route.fulfill(body="", content_type="text/javascript"),
        times=1,
    )
    watch = phone.locator("[data-invariant] button")
    watch.click()
    press(phone, "Try again")
    press(phone, "Next")
    press(phone, "Next")
    expect(phone.locator("dialog [data-node=Ann]")).to_contain_text("old address")
    expect(phone.locator("dialog .sim-outcome .sim-bad")).to_be_in_viewport()
    assert violations_in_both_modes(phone, ".wb-dialog") == []
    phone.keyboard.press("Escape")
    expect(watch).to_be_focused()


def test_the_page_agrees_with_python(phone, server):
    rng = random.Random(1)
    for _ in range(12):
        design = {
            each: Choice(*map(rng.choice, options(each).values())) for each in SERVICES
        }
        faults = [each for each in FAULTS if rng.random() < 0.5]
        phone.goto(server + WORKBENCH + link(design, faults))
        expect(score(phone, "latency")).to_have_text(f"{latency(design):,} ms")
        shown = phone.locator("details [data-holds=false]")
        assert shown.evaluate_all(
            "all => all.map(row => row.dataset.invariant)"
        ) == broken(design, faults)
        phone.locator("[data-key^=Apply]").dispatch_event("click")
        assert phone.evaluate("location.hash") == link(
            cheapest_safe(design, faults), faults
        )


@pytest.mark.weekly
def test_a_brief_is_met_by_keyboard_with_only_the_risk_it_needs(phone):
    def activate(target, key="Enter"):
        target.focus()
        phone.keyboard.press(key)
        expect(target).to_be_focused()

    activate(phone.get_by_role("button", name="Briefs", exact=True))
    expect(phone.locator("[data-score]")).to_have_text(
        ["1 of 4", "1,000 ms", "0 of 10"]
    )
    expect(phone.get_by_role("button", name="Use this design")).to_be_hidden()
    for service, fields in {
        "search": {"read": "eventual", "write": "fallback"},
        "catalog": {"read": "eventual"},
        "profile": {"read": "session", "write": "copy-key"},
        "cart": {"read": "session", "ack": "any", "write": "merge-key"},
    }.items():
        activate(phone.locator(f"[data-move={service}]"))
        choose(phone, **fields)
    for risk, met in [
        ("cart", "4 of 4"),
        ("address", "Too risky"),
        ("address", "4 of 4"),
    ]:
        activate(phone.locator(f"[data-key=risk-{risk}]"), "Space")
        expect(score(phone, "requirements")).to_have_text(met)
    expect(phone.locator(".wb-verdict.sim-wait")).to_have_count(3)
    assert violations_in_both_modes(phone, ".wb") == []
    phone.reload()
    expect(phone.locator("[data-score]")).to_have_text(["4 of 4", "570 ms", "5 of 10"])
    assert len(records(phone, "design")) == 1
    press(phone, "Start over")
    press(phone, "Undo")
    expect(phone.locator(".wb-outcome")).to_be_visible()
    phone.get_by_text("Show a solution").click()
    press(phone, "One leader")
    expect(phone.get_by_role("button", name="Use this design")).to_be_hidden()
    assert phone.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
    phone.goto(phone.url.replace(WORKBENCH, CHECKLIST))
    phone.select_option("#wb-source", "My design for “Always-on cart”")
    press(phone, "Add")
    expect(phone.locator(".wb-row", has_text="multi-leader")).to_have_count(1)


@pytest.mark.parametrize(
    ("accept", "met"),
    [
        ("cart", "4 of 4"),
        *((each, "Unsafe") for each in (None, {"cart": 1}, ["backorders"])),
    ],
)
def test_a_saved_brief_counts_only_the_risks_that_it_allows(phone, accept, met):
    save_brief(phone, "open-cart", solve("open-cart").design, accept)
    expect(score(phone, "requirements")).to_have_text(met)


def test_giving_up_the_invariants_earns_no_score(phone):
    save_brief(phone, "open-cart", PRESETS["eventual"], [])

    expect(phone.locator("[data-met=false]")).to_have_count(1)
    expect(score(phone, "requirements")).to_have_text("Unsafe")


def statuses(page):
    return [page.locator(f".wb [data-node={name}]") for name in ("Search", "Catalog")]


@pytest.mark.weekly
@pytest.mark.parametrize(
    ("write", "ack", "accept", "expected"),
    [
        ("fallback", "leader", ["listings"], ["OK", "at risk"]),
        ("fallback", "leader", [], ["OK", "not met"]),
        ("link", "majority", [], ["not met", "OK"]),
        ("link", "leader", [], ["not met", "not met"]),
    ],
)
def test_a_dead_link_is_blamed_on_the_service_that_causes_it(
    phone, server, write, ack, accept, expected
):
    design = change(BRIEF_START, "search", read="eventual", ack="leader", write=write)
    design = change(design, "catalog", read="eventual", ack=ack)

    save_brief(phone, "open-cart", design, accept)
    for node, status in zip(statuses(phone), expected, strict=True):
        expect(node).to_contain_text(status)
    phone.goto(server + WORKBENCH + link(design))
    for node, status in zip(statuses(phone), expected, strict=True):
        expect(node).to_contain_text("safe" if status == "OK" else "1 broken")


@pytest.mark.weekly
def test_a_brief_shows_its_services_on_a_phones_first_screen(phone):
    press(phone, "Briefs")
    for brief in BRIEFS.values():
        press(phone, brief.title)
        tabs, search = (
            phone.locator(each).bounding_box()
            for each in (".wb .sim-tabs", "[data-move=search]")
        )
        assert search["y"] + search["height"] - tabs["y"] < PHONE["height"]


@pytest.mark.weekly
def test_a_steps_number_shares_the_baseline_of_its_first_line(phone):
    phone.click("[data-invariant] button")
    # A marker can't be measured, so put an empty box on each of the two baselines.
    number, text = phone.locator("dialog .sim-history li").first.evaluate("""(item) => {
      const button = item.firstChild, line = document.createElement("span");
      line.append(...button.childNodes);
      button.append(line);
      button.style.width = "90%";
      return [item, line].map((parent) => {
        const mark = document.createElement("span");
        mark.style.display = "inline-block";
        parent.prepend(mark);
        return mark;
      }).map((mark) => mark.getBoundingClientRect().bottom);
    }""")

    assert number == pytest.approx(text, abs=1)


@pytest.mark.parametrize("name", BRIEFS)
def test_a_briefs_review_agrees_with_python(phone, name):
    rng, (best, needed), brief = random.Random(name), solve(name), BRIEFS[name]
    attempts = [(best, needed), (best, brief.risks), (best, ())]
    for service in SERVICES:
        choice = Choice(*map(rng.choice, options(service).values()))
        attempts.append(({**best, service: choice}, needed))
    for design, accept in attempts:
        save_brief(phone, name, design, accept)
        result = review(design, name, accept)
        expect(score(phone, "latency")).to_have_text(f"{result.latency:,} ms")
        expect(score(phone, "availability")).to_have_text(f"{served(design)} of 10")
        expect(phone.locator(".wb-outcome")).to_have_count(int(result.met))
        # The page has one row for all the invariants and risks.
        shared = [p for p in result.problems if p.startswith(("Can break", "Too many"))]
        expected = len(result.problems) - len(shared) + bool(shared)
        expect(phone.locator("[data-met=false]")).to_have_count(expected)


def test_links_leave_the_saved_design_alone_until_asked(phone, server):
    press(phone, "Free play")
    press(phone, "Textbook design")
    saved, whole = records(phone, "design"), link(PRESETS["strong"])
    for damaged in (
        whole[:-2],
        whole.replace("cart", "order"),
        whole.replace("lag", "%"),
        "#design=",
        "#design=constructor",
    ):
        phone.goto(server + WORKBENCH + damaged)
        expect(phone.locator(".wb [role=alert]")).to_contain_text("damaged")
        expect(score(phone, "latency")).to_have_text("530 ms")
        phone.goto(server + WORKBENCH + "#design=strong")
        expect(score(phone, "latency")).to_have_text("1,160 ms")
    choose(phone, write="key")
    assert records(phone, "design") == saved
    press(phone, "Save as my design")
    assert records(phone, "design") != saved
    press(phone, "Undo")
    expect(score(phone, "latency")).to_have_text("530 ms")


def downloaded(page):
    with page.expect_download() as download:
        press(page, "Download Markdown")
    return download.value.path().read_text("utf-8")


def test_a_design_is_shared_and_becomes_a_checklist(context, page, server):
    context.grant_permissions(["clipboard-write"])
    page.goto(server + WORKBENCH)
    press(page, "Free play")
    press(page, "Textbook design")
    page.get_by_label("Replication lag").uncheck()
    press(page, "Copy link")
    expect(page.get_by_text("Copied the link")).to_be_visible()
    assert pasted(context) == server + WORKBENCH + link(PRESETS["textbook"], FAULTS[1:])
    press(page, "Export as checklist")
    exported = downloaded(page)
    assert exported.count("breaks with") == len(broken(PRESETS["textbook"], FAULTS[1:]))

    page.goto(server + CHECKLIST)
    page.select_option("#wb-source", "My workbench design")
    press(page, "Add")
    press(page, "Add")
    assert [row["at"] > 0 for row in records(page, "checklist").values()] == [True] * 7
    assert downloaded(page) == exported


def test_checklist_rows_are_text_and_survive_two_tabs(context, page, server):
    other = context.new_page()
    for tab in (page, other):
        tab.goto(server + CHECKLIST)
    for count, (tab, text) in enumerate(
        [(page, "<b>booking</b>\n*seats*"), (other, "refunds")], 1
    ):
        press(tab, "Add an operation")
        tab.get_by_label("Operation", exact=True).fill(text)
        expect(tab.locator(".wb-row")).to_have_count(count)
    expect(page.locator(".wb-row")).to_contain_text(["<b>booking</b>", "refunds"])
    assert violations_in_both_modes(page, ".wb") == []
    press(page, "Remove")
    assert len(records(page, "checklist")) == 1
    press(page, "Undo")
    page.reload()
    expect(page.locator(".wb-row")).to_contain_text(["<b>booking</b>", "refunds"])
    assert "\\<b>booking\\</b>  \n  \\*seats\\*" in downloaded(page)
    sentences = page.locator(".wb-sentences > p").all_inner_texts()
    assert "<b>booking</b>\n*seats*" in sentences[0]
    page.evaluate(PRINTED)
    press(page, "Print")
    assert page.evaluate("[...printed.children].map((each) => each.textContent)") == [
        "Design checklist",
        *sentences,
    ]


def test_the_workbench_works_when_storage_is_full(phone):
    phone.evaluate("() => { Storage.prototype.setItem = () => { throw Error(); }; }")
    press(phone, "Free play")
    press(phone, "Strong everywhere")
    expect(score(phone, "broken")).to_have_text("8 of 15")
    expect(phone.locator(".wb")).to_contain_text("isn’t saving")


@pytest.mark.weekly
def test_a_counterexample_opens_in_every_engine(reader):
    reader.open(WORKBENCH[1:])
    reader.click("[data-invariant] button")
    reader.wait("the diagram", lambda: reader.count("dialog [data-node]"))
    assert reader.count("dialog .sim-history li") == 2


@pytest.mark.weekly
@pytest.mark.parametrize("start", ["", "#main-content"])
def test_back_leaves_a_linked_design_but_a_jump_does_not(phone, server, start):
    banner = phone.get_by_text("This design came from a link")
    phone.goto("about:blank")
    phone.goto(server + WORKBENCH + start)
    phone.goto(server + WORKBENCH + "#design%3Dstrong")
    expect(score(phone, "latency")).to_have_text("1,160 ms")
    phone.evaluate("""() => new Promise((done) => {
      addEventListener("hashchange", () => done());
      location.hash = "main-content";
    })""")
    expect(banner).to_be_visible()
    phone.go_back()
    phone.go_back()
    expect(phone.locator(".wb")).to_contain_text("Problem 1 of")
    phone.go_forward()
    expect(banner).to_be_visible()


@pytest.mark.weekly
def test_a_damaged_percent_encoded_link_is_reported(phone, server):
    phone.goto(server + WORKBENCH + "#design%3Dfaults%2")
    expect(phone.locator(".wb [role=alert]")).to_contain_text("damaged")


@pytest.mark.weekly
def test_a_reload_opens_a_link_only_while_it_is_on_the_screen(phone, server):
    banner = phone.get_by_text("This design came from a link")
    phone.goto(server + WORKBENCH + "#design=strong")
    press(phone, "Briefs")
    press(phone, "Free play")
    phone.reload()
    expect(banner).to_be_visible()

    press(phone, "Briefs")
    choose(phone, read="eventual")
    phone.reload()
    expect(phone.locator(".wb-task")).to_be_visible()


@pytest.mark.weekly
def test_a_briefs_link_opens_the_brief_and_its_risks(context, page, open_page, server):
    context.grant_permissions(["clipboard-write"])
    page.goto(server + WORKBENCH)
    press(page, "Briefs")
    page.locator(".wb-briefs button").last.click()
    choose(page, read="eventual")
    page.locator(".wb-risks input").first.check()
    story = page.locator(".wb-task").inner_text()
    latency = score(page, "latency").inner_text()
    press(page, "Copy link")
    expect(page.get_by_text("Copied the link")).to_be_visible()
    address, friend = pasted(context), open_page()

    friend.goto(address)

    expect(friend.get_by_text("This design came from a link")).to_be_visible()
    expect(friend.locator(".wb-task")).to_have_text(story)
    expect(score(friend, "latency")).to_have_text(latency)
    expect(friend.locator(".wb-risks input").first).to_be_checked()
    friend.locator(".wb-risks input").first.uncheck()
    friend.reload()
    expect(friend.locator(".wb-risks input").first).not_to_be_checked()
    assert records(friend, "design") == {}

    press(friend, "Save as my design")
    friend.reload()
    expect(friend.get_by_text("This design came from a link")).to_have_count(0)
    expect(friend.locator(".wb-task")).to_have_text(story)
    expect(score(friend, "latency")).to_have_text(latency)

    for damaged in address.replace("brief.", "brief.x"), address[:-2]:
        friend.goto(damaged)
        expect(friend.locator(".wb [role=alert]")).to_contain_text("damaged")


@pytest.mark.weekly
def test_a_mark_keeps_its_background_in_print(phone):
    expect(phone.locator(".wb-verdict i").first).to_have_css(
        "print-color-adjust", "exact"
    )
