"""Every format gives the same verdict, and bad input never gets one."""

import gzip
import json
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from locks_and_quorums.simulator import Operation, check_history, judge_history
from locks_and_quorums.simulator.judging import pasted
from locks_and_quorums.simulator.judging.edn import Boolean, Map, Reader


def formats(read):
    events = [(0, kind, "write", v) for v in (5, 8) for kind in ("invoke", "ok")]
    events += [(1, "invoke", "read", None), (1, "ok", "read", read)]
    data = [
        dict(zip(("process", "type", "f", "value"), e, strict=True)) for e in events
    ]
    maps = [
        f"{{:type :{t}, :f :{f}, :value {v or 'nil'}, :process {p}}}"
        for p, t, f, v in events
    ]
    columns = [f"{p}\t:{t}\t:{f}\t{v or 'nil'}" for p, t, f, v in events]
    edn = "\n".join(maps)
    decoy = "{:type :invoke, :f :write, :value 5, :process 9}"
    log = "".join(f"INFO [10:00:01] worker 0 - jepsen.util {c}\n" for c in columns)
    return {
        "edn": edn,
        "wrapped": edn.replace(", ", ",\n "),
        "vector": f"[{' '.join(maps)}]",
        "list": f"({edn})",
        "comment": f"; {decoy}\n{edn}",
        "discard": f"#_{decoy}\n{edn}",
        "records": edn.replace("{", "#jepsen.history.Op{"),
        "nested": edn.replace("{", f'{{:note "; }}", :cause {decoy}, '),
        "json": json.dumps(data),
        "fenced": f"```json\n{json.dumps(data)}\n```\n",
        "indented json": json.dumps(data, indent=2),
        "json lines": "\n".join(map(json.dumps, data)),
        "json comments": "# run 7\n" + " // {}\n\n#{\n".join(map(json.dumps, data)),
        "json comment at the end": f"// run 7\n{json.dumps(data)}\n# done",
        "json names": json.dumps(
            [each | {"f": f" {each['f'].upper()} "} for each in data]
        ),
        "edn names": edn.replace(":write", ":Write").replace(":read", '" READ"'),
        "columns": "\n".join(columns),
        "column names": "\n".join(columns).replace(":write", ":WRITE"),
        "notation names": f"0: WRITE(5) [0, 1]\n0:  Write (8) [2, 3]\n"
        f"1: Read() -> {read} [4, 5]",
        "log": f"INFO starting\n{log}INFO jepsen.core Analyzing...\n{decoy}",
        "logged maps": "\n".join(f"INFO jepsen.util - {each}" for each in maps),
        "notation": f"0: write(5) [0, 1]\n0: write(8) [2, 3]\n"
        f"1: read() -> {read} [4, 5]",
    }


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("name", formats(5))
def test_every_format_gives_the_same_verdict(name, encoding):
    stale, fresh = (
        check_history(formats(read)[name].replace("\n", "\r\n").encode(encoding))
        for read in (5, 8)
    )

    assert (fresh.status, fresh.operations) == ("linearizable", 3)
    assert (stale.status, stale.operations) == ("not linearizable", 3)
    assert stale.violation == Operation("1", "read", (), 5, 4, 5)


def op(name, value, kind="ok", asked=None):
    """Return an invocation and its completion."""
    asked = asked or ("nil" if name in ("read", "get") else value)
    return f"0 :invoke :{name} {asked}\n0 :{kind} :{name} {value}\n"


@pytest.mark.parametrize("change", [("cas", "[6 7]"), ("write", 7)])
@pytest.mark.parametrize(
    ("kind", "allowed"),
    [("ok", ["77"]), ("fail", ["66"]), ("info", ["66", "67", "77"])],
)
def test_completions_mean_what_they_do_in_jepsen(change, kind, allowed):
    start = op("write", 6) + op(*change, kind)

    assert allowed == [
        a + b
        for a in "67"
        for b in "67"
        if check_history(start + op("read", a) + op("read", b))
    ]


@pytest.mark.parametrize(
    ("text", "valid"),
    [
        (op("write", "[1 2]") + op("read", "[1 2]"), True),
        (op("write", "[1 2]") + op("read", "nil"), False),
        (op("write", "[1 2]") + op("read", "[3 nil]", asked="[3 nil]"), True),
        (op("write", "{:a 1 :b 2}") + op("read", "{:b 2 :a 1}"), True),
        (op("write", "{:a 1}") + op("read", "{:a 2}"), False),
        (op("write", 1) + op("read", "true"), False),
        (op("write", 1) + op("read", '"1"'), False),
        (op("put", "[x 1]") + op("get", "[x 1]", asked="[x nil]"), True),
        (op("put", '[x ""]') + op("get", "[x nil]", asked="[x nil]"), False),
        (
            "a: write(free) [0, 1]\nb: cas(free, 2) -> true [2, 3]\n"
            "b: read() -> 2 [4, 5]",
            True,
        ),
        ("a: write('x, :ok) -> y') [0, 1]\nb: read() -> 'x, :ok) -> y' [2, 3]", True),
        ("a: put(k, x) [0, 1]\na: append(k, y) [2, 3]\nb: get(k) -> xy [4, 5]", True),
        ("a: put(k, x) [0, 1]\na: append(k, y) [2, 3]\nb: get(k) -> x [4, 5]", False),
    ],
)
def test_values_and_keys_are_read_as_written(text, valid):
    report = judge_history(text).verdict

    assert report.status == ("linearizable" if valid else "not linearizable")
    assert json.loads(json.dumps(report.as_data()))["status"] == report.status


BAD = [
    (op("add", 4) + op("read", 4), "line 1: unsupported operation :add"),
    (op("read", 4) + op("txn", "[]", "fail"), "line 3: unsupported operation :txn"),
    ("{:process 0 :type :invoke :f :transfer :value {}}", ":transfer"),
    (op("read-all", 1), ":read-all"),
    (op("append", '"a"') + op("read", '"a"'), "append together with read"),
    (op("cas", "nil", "info"), "[old new]"),
    (op("read", "nil", asked="[3 nil]"), "line 2"),
    (op("read", "[4 1]", asked="[3 nil]"), "different key"),
    (op("write", 1, asked=2), "different key or value"),
    (op("write", "two words"), "after the value"),
    (op("read", ""), "without a value"),
    (op("read", 1, "okay"), "line 2"),
    (op("read", 1) + "1 :ok", "line 3"),
    (op("read", 1) + "ann: write(1) [0, 1]", "line 3"),
    ("0 :invoke :read nil\n" * 2, "from line 1"),
    ("0 :invoke :read nil\n0 :ok :write 1", "from line 1"),
    (formats(5)["edn"][:-1], "line 6: invalid EDN"),
    (formats(5)["edn"] + " 7", "expected an event"),
    (formats(5)["edn"].replace("{", "{:index 1 "), "index"),
    (formats(5)["json"][:-1], "invalid JSON"),
    ('{"type": "invoke", "f": "read"}', "'process'"),
    ("{:value 1 :value 2}", "each key"),
    ("{:value " + "[" * 9_000, "nested"),
    ('{"value": ' + "[" * 900 + "]" * 900 + "}", "nested"),
    (":nemesis :info :start nil", "no operations"),
    ("[]", "no operations"),
    ("\nRun 7\n" + formats(5)["json lines"], "line 2: can't read 'Run 7'"),
    ("# run 7\n" + formats(5)["json lines"] + "\n7", "line 8: expected an event"),
    (op("write", 1) + formats(5)["json lines"], "line 3: can't read"),
    (formats(5)["json lines"] + "\n#jepsen.history.Op{:f :read}", "line 7 column 1"),
    ("ann: read() [0, 1]", "no result"),
    ("ann: put(a, 1) [0, 5]\nann: put(b, 1) [1, 6]", "begins before"),
    ("x" * 100_000, "line 1"),
    (b"Zo\xeb: read()", "UTF-8"),
    (gzip.compress(b"ann: read() -> 1 [0, 1]"), "unpack"),
    (b"PK\x03\x04\x14\x00", "compressed"),
    (None, "NoneType"),
    ("0 :invoke :read nil\n" * 200_001, "200,000"),
    ("a: write(1) [0, 1]\n" * 200_001, "200,000"),
]


@pytest.mark.parametrize(("text", "cause"), BAD, ids=[cause for _, cause in BAD])
def test_bad_input_gets_a_short_message_that_names_the_cause(text, cause):
    report = check_history(text)

    assert (report.status, bool(report)) == ("bad input", False)
    assert cause in report.message
    assert len(report.message) < 400


def test_oversized_text_is_rejected_before_it_is_decoded():
    assert "64 MB" in check_history(b"\xff" * (pasted.MAX_SIZE + 1)).message


def test_whatever_is_left_out_is_counted():
    drawing = judge_history(
        'Run 7\n:nemesis :info :start "a\n' + op("write", 1, "fail")
    )

    assert drawing.verdict.operations == 0
    assert drawing.verdict.skipped == {
        "failed operation": 1,
        "nemesis event": 1,
        "non-event line": 1,
    }
    assert all(what in drawing.caption for what in drawing.verdict.skipped)


def test_an_undecided_history_is_not_a_pass():
    report = judge_history(op("write", 1) * 5, limit=2).verdict

    assert (report.status, bool(report), report.order) == ("undecided", False, ())


def test_the_initial_value_applies_in_every_format():
    assert check_history(op("read", "false"), initial=False)
    assert check_history("a: read() -> False [0, 1]", initial=False)
    assert check_history("a: append(k, y) [0, 1]\na: get(k) -> xy [2, 3]", initial="x")


def test_pasted_markup_stays_text():
    assert "<img" not in judge_history("<img>: read() -> '<img>' [0, 1]")._repr_html_()


@given(st.sampled_from(list(formats(5).values())), st.data())
def test_damaged_input_still_gets_a_short_report(text, data):
    at = data.draw(st.integers(0, len(text)))
    noise = data.draw(st.text('{}[]()#_"\\:;, \n1-/', max_size=3))

    report = check_history(
        text[:at] + noise + text[at + data.draw(st.integers(0, 9)) :]
    )

    assert len(json.loads(json.dumps(report.as_data()))["message"]) < 400


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("[-1 +2 3N 1.5M 1e3 1/3 0x1f]", (-1, 2, 3, 1.5, 1000, Fraction(1, 3), 31)),
        (r'"a\"\n\u00e9;"', 'a"\né;'),
        (r"[\] \newline ##Inf - a/b]", (r"\]", r"\newline", "##Inf", "-", "a/b")),
        ("(#_ #_ 1 2 true #_3)", (Boolean.TRUE,)),
        ("#{[1] {nil 2}}", frozenset({(1,), Map({(None, 2)})})),
        ('#object[java.io.File 0x10 "x"]', ("java.io.File", 16, "x")),
    ],
)
def test_edn_values(text, value):
    assert Reader(text).read() == value
