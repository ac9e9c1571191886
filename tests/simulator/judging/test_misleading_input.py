"""Input that invites a wrong verdict: quoted events, timeouts and unsorted logs."""

import json

import pytest

from locks_and_quorums.simulator import Operation, check_history, judge_history

# The layouts of jepsen.log, of the console, and of Jepsen's early versions.
LAYOUTS = {
    "file": "2027-01-04 09:00:00,250{{GMT}}\tINFO\t[{thread}] {logger}: {message}",
    "console": "INFO [2027-01-04 09:00:00,250] {thread} - {logger} {message}",
    "early": "INFO  {logger} - {message}",
}
TEST_MAP = """Running test:
{:concurrency 5
 :db
 #object[tea.db$db$reify__312 "0x54ad9ff9" "tea.db$db$reify__312@54ad9ff9"]
 :active-histories #<Atom@6a9344f5: #{}>,
 :generator
 (jepsen.generator.Mix
  {:gens [({:type :invoke,
            :f :write,
            :value 4}
           {:type :invoke, :f :read, :value nil}
           ...)
          (gen/once :pending {:type :info, :f :stop, :value nil})]})}
"""
QUOTED = "{:type :ok, :f :read, :value [0 4], :process 1}"


def jepsen_log(layout, read, logger="jepsen.util"):
    entries = [
        ("jepsen.core", "Command line:\nlein run test --time-limit 60"),
        ("jepsen.core", TEST_MAP),
        ("jepsen.os.debian", "Installing #{libc++1}"),
        ("jepsen.core", "Relative time begins now"),
        (logger, "0\t:invoke\t:write\t[0 4]"),
        (logger, "0\t:ok\t:write\t[0 4]"),
        (logger, ":nemesis\t:info\t:start\tnil"),
        (logger, ':nemesis\t:info\t:start\t[:isolated {"n1" #{"n2" "n3"}}]'),
        (logger, "0\t:invoke\t:write\t[0 5]"),
        (logger, "0\t:ok\t:write\t[0 5]"),
        (logger, "2\t:invoke\t:cas\t[0 [1 2]]"),
        (logger, "2\t:fail\t:cas\t[0 [1 2]]\t[:precondition-failed {oops]"),
        (logger, "3\t:invoke\t:write\t[1 9]"),
        (logger, "3\t:info\t:write\t[1 9]\tindeterminate: Read timed out"),
        (logger, "1\t:invoke\t:read\t[0 nil]"),
        (logger, f"1\t:ok\t:read\t[0 {read}]"),
        ("jepsen.core", "Run complete, writing"),
        ("jepsen.core", "Analyzing..."),
        ("jepsen.core", f"{{:valid? false,\n :op\n {QUOTED}}}\n\nAnalysis invalid!"),
    ]
    return [
        LAYOUTS[layout].format(thread="jepsen worker 0", logger=name, message=message)
        for name, message in entries
    ]


@pytest.mark.parametrize("logger", ["jepsen.util", "jepsen.print", "tea.client"])
@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_whole_log_is_read(layout, logger):
    stale, fresh = (
        check_history("\n".join(jepsen_log(layout, read, logger))) for read in (4, 5)
    )

    assert (fresh.status, fresh.operations, fresh.keys) == ("linearizable", 4, 2)
    assert stale.violation == Operation("1", "read", (), 4, 8, 9)
    assert (stale.skipped["nemesis event"], stale.skipped["failed operation"]) == (2, 1)


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize(
    "message",
    [
        f"Received {{:f :resume}} => {QUOTED} from the client",
        'Got: {"type": "read", "key": 0}',
        "retrying 1 :ok :read [0 4]",
        f"Process 1 crashed\nclojure.lang.ExceptionInfo: throw+: {QUOTED}\n"
        "\tat jepsen.util$timeout.invoke(util.clj:370)",
    ],
)
def test_events_that_other_loggers_quote_are_skipped(layout, message):
    lines = jepsen_log(layout, 5)
    noise = LAYOUTS[layout].format(thread="pool{a}", logger="tea.db", message=message)
    lines.insert(15, noise)

    report = check_history("\n".join(lines))

    assert (report.status, report.operations) == ("linearizable", 4)


@pytest.mark.parametrize("logger", ["jepsen.util", "jepsen.print"])
@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_damaged_log_gets_no_verdict(layout, logger):
    lines = jepsen_log(layout, 4, logger)
    cut = "\n".join(lines[:16]).removesuffix("k\t:read\t[0 4]")

    assert "can't read" in check_history(cut).message
    assert "second test" in check_history("\n".join(lines * 2)).message


@pytest.mark.parametrize("call", ["write(0)", "put(k, 0)", "append(k, t)", "cas(1, 2)"])
@pytest.mark.parametrize(
    "result", ["timeout", "'timeout'", ":info", "failed", "500", "TimeoutError", "?"]
)
def test_a_change_that_was_not_acknowledged_says_how_to_write_a_timeout(call, result):
    report = check_history(f"# a run\nann: {call} -> {result} [20, 30]")

    assert report.status == "bad input"
    assert "line 2" in report.message
    assert "[20, None]" in report.message


@pytest.mark.parametrize("call", ["write(0)", "write(False)", "put(k, 1)"])
def test_false_is_no_acknowledgment(call):
    assert check_history(f"ann: {call} -> False [0, 1]").status == "bad input"


@pytest.mark.parametrize("result", ["ok", "'OK'", ":ok", "True", "None", "2", "200"])
def test_an_acknowledged_write_must_be_visible(result):
    text = f"ann: write(2) -> {result} [0, 1]\nbob: read() -> {{}} [2, 3]"

    assert check_history(text.format(2), initial=1)
    assert check_history(text.format(1), initial=1).status == "not linearizable"


@pytest.mark.parametrize(
    "write",
    [
        "write(2) [0, None]",
        "write(2) -> timeout [0, None]",
        "write(2), never answered [0, 1]",
    ],
)
@pytest.mark.parametrize("read", [1, 2])
def test_an_unanswered_write_may_or_may_not_be_visible(write, read):
    assert check_history(f"ann: {write}\nbob: read() -> {read} [2, 3]", initial=1)


def test_a_read_of_timeout_is_a_value_only_if_it_is_quoted_or_written():
    read = "bob: read() -> timeout [2, 3]"

    assert "[2, None]" in check_history(read).message
    assert check_history(f"ann: write(timeout) [0, 1]\n{read}")
    assert check_history("bob: read() -> 'timeout' [2, 3]", initial="timeout")


def events(*rows, clock=int, indexed=False):
    """Return JSON Lines for (process, type, time). Process 0 writes and others read."""
    return "\n".join(
        json.dumps(
            {"process": process, "type": kind, "time": clock(time)}
            | ({"f": "read", "value": None} if process else {"f": "write", "value": 1})
            | ({"index": index} if indexed else {})
        )
        for index, (process, kind, time) in enumerate(rows)
    )


READ = [(1, "invoke", 30), (1, "ok", 40)]
WRITE = [(0, "invoke", 10), (0, "ok", 20)]


def in_two_zones(second):
    """The reader is in Los Angeles, where its later read has an earlier local time."""
    minute, zone = ("01:00", "-08:00") if second > 20 else ("14:30", "+05:30")
    return f"2027-01-04T{minute}:{second}{zone}"


ZONES = ["", "Z", "+01:00", "-0330", ".25+00", " +0100"]
TIMESTAMPS = [f"2027-01-04T09:00:{{}}{zone}".format for zone in ZONES]
TIMESTAMPS += [
    "20270104T0900{}Z".format,
    "20270104T090000,0000000{}+0100".format,
    "2027-W01-1T09:00:{}".format,
    "2027-01-04T09:00:00.0000000{}Z".format,
    "1970-01-01T00:00:00.{}+01:00".format,
    f"2027-01-04 09:00:00.{'0' * 40}{{}}".format,
]


@pytest.mark.parametrize("clock", [int, float, in_two_zones, *TIMESTAMPS])
def test_logs_joined_end_to_end_get_no_verdict(clock):
    joined = check_history(events(*READ, *WRITE, clock=clock))
    merged = check_history(events(*WRITE, *READ, clock=clock))

    assert joined.status == "bad input"
    assert "line 3" in joined.message
    assert (merged.status, merged.warnings) == ("not linearizable", ())


@pytest.mark.parametrize(
    "event",
    [
        '{{"process": {}, "type": "{}", "f": "{}", "value": {}, "time": {}}}',
        "{{:process {}, :type :{}, :f :{}, :value {}, :time {}}}",
        "{{:process {}, :type :{}, :f :{}, :value {}, :time {}M}}",
    ],
)
def test_seconds_keep_more_digits_than_a_float_has(event):
    def history(*rows):
        operations = ("write", 1), ("read", "null" if '"' in event else "nil")
        return "\n".join(
            event.format(p, kind, *operations[p], f"1799053200.0000000{time}")
            for p, kind, time in rows
        )

    assert check_history(history(*READ, *WRITE)).status == "bad input"
    assert check_history(history(*WRITE, *READ)).status == "not linearizable"


@pytest.mark.parametrize(
    ("text", "status"),
    [
        (events(*READ, *WRITE, indexed=True), "linearizable"),
        (
            events(*WRITE, READ[0], (2, "invoke", 5), (2, "ok", 6), READ[1]),
            "not linearizable",
        ),
        (
            events(READ[0], WRITE[0], (1, "ok", 9), WRITE[1], clock=lambda t: t % 25),
            "linearizable",
        ),
    ],
)
def test_a_disagreement_that_cannot_change_the_verdict_gets_a_warning(text, status):
    report = check_history(text)

    assert report.status == status
    assert report.warnings[0] in report.message
    assert report.as_data()["warnings"] == list(report.warnings)


@pytest.mark.parametrize(
    "rows",
    [
        (READ[0], *WRITE, READ[1]),
        (*WRITE, (1, "invoke", 15), READ[1]),
        ((2, "invoke", 1), (2, "ok", 2), *READ, (2, "invoke", 3), (2, "ok", 4), *WRITE),
        (*READ, *WRITE, (2, "invoke", None), (2, "ok", None)),
    ],
)
def test_a_disagreement_that_can_change_the_verdict_gets_none(rows):
    report = check_history(events(*rows, clock=lambda time: time))

    assert report.status == "bad input"
    assert "Sort the events by time" in report.message


@pytest.mark.parametrize(
    "prefix",
    [
        "2027-01-04 09:00:00,0{}{{GMT}}\tINFO\t[jepsen worker 0] jepsen.util: ",
        "INFO [2027-01-04 09:00:{},000] jepsen worker 0 - jepsen.print ",
        "INFO [09:00:{}] worker 0 - jepsen.util ",
        "INFO [2027/01/04 09:00:{}] worker 0 - jepsen.util ",
    ],
)
def test_a_logs_timestamps_are_compared_too(prefix):
    def log(*rows):
        operations = ":write 1", ":read nil"
        return "\n".join(
            f"{prefix.format(t)}{p} :{kind} {operations[p]}" for p, kind, t in rows
        )

    assert check_history(log(*READ, *WRITE)).status == "bad input"
    assert check_history(log(*WRITE, *READ)).status == "not linearizable"
    jittered = log((1, "invoke", 10), (0, "invoke", 21), (1, "ok", 20), (0, "ok", 22))
    assert check_history(jittered).status == "linearizable"


@pytest.mark.parametrize(
    "time",
    ["{}", "{}270104", "09:00:{}", "2027-01-04 09:00:{} CET", "2027-13-04T09:00:{}Z"],
)
def test_times_that_cannot_be_read_need_an_index(time):
    report = check_history(events(*READ, *WRITE, clock=time.format))

    assert report.status == "bad input"
    assert time.format(30) in report.message
    assert "line 1" in report.message
    assert check_history(events(*READ, *WRITE, clock=time.format, indexed=True))


@pytest.mark.parametrize("time", [None, -1])
def test_an_event_needs_no_time(time):
    assert check_history(events(*READ, *WRITE, clock=lambda _: time)).warnings == ()


@pytest.mark.parametrize(
    ("written", "read", "line"),
    [
        *(("1", slip, 2) for slip in ["1,", "1;", "01", "1 ok", "> 1", "x=1"]),
        ("a", "'a',", 2),
        ("a", "“a”", 2),
        ("[1]", "[1],", 2),
        ("nil", "NULL", 2),
        ("nil", "none", 2),
        ("true", "TRUE", 2),
        ("TRUE", "true", 1),
        ("x=1", "1", 1),
    ],
)
def test_a_slip_in_a_value_gets_no_verdict(written, read, line):
    report = check_history(
        f"ann: write({written}) [0, 1]\nbob: read() -> {read} [2, 3]"
    )

    assert report.status == "bad input"
    assert f"line {line}:" in report.message


@pytest.mark.parametrize(
    ("first", "read", "initial", "status"),
    [
        ("put(k, NULL)", "NULL", None, "linearizable"),
        ("put(j, 1)", "in stock", "in stock", "linearizable"),
        ("put(j, a;)", "True", True, "linearizable"),
        ("append(k, b;)", "a;b;", "a;", "linearizable"),
        ("append(k, b;)", "b;a;", "a;", "not linearizable"),
        ("put(k, 1)", "2", None, "not linearizable"),
        ("put(k, 1)", "'1,'", None, "not linearizable"),
        ("put(k, 1)", "(1,)", None, "not linearizable"),
        ("put(k, in stock)", "nil", None, "not linearizable"),
    ],
)
def test_odd_text_that_is_meant_gets_its_verdict(first, read, initial, status):
    text = f"ann: {first} [0, 1]\nbob: get(k) -> {read} [2, 3]"

    assert check_history(text, initial=initial).status == status


def test_times_that_change_no_overlap_get_no_warning():
    rows = (0, "invoke", 11), (1, "invoke", 10), (0, "ok", 21), (1, "ok", 20)

    assert check_history(events(*rows)).message == "Linearizable."


@pytest.mark.parametrize("comment", ["Ann's", 'a "b', "not [5, 6]", "':ok' [5, 6] # x"])
@pytest.mark.parametrize("value", ["1", "it's", "'a [7, 8] # b'", "[7, 8]"])
def test_a_comment_can_hold_anything(value, comment):
    report = check_history(
        f"O'Neil #1: write({value}) [0, 1]  # {comment}\n"
        f"bob: read() -> {value} [2, 3]#{comment}"
    )

    assert report.status == "linearizable"
    assert [(each.call, each.ret) for each in report.excerpt] == [(0, 1), (2, 3)]


@pytest.mark.parametrize("number", ["0x" + "ab" * 2048, "7" * 5000], ids=["hex", "dec"])
@pytest.mark.parametrize(
    "text",
    [
        "a: write({0}1) [0, 1]\nb: read() -> {0}{1} [2, 3]",
        "a: put({0}, 1) [0, 1]\nb: get({0}) -> {1} [2, 3]",
        "0 :invoke :write [{0}1]\n0 :ok :write\n1 :invoke :read\n1 :ok :read [{0}{1}]",
    ],
)
def test_very_long_numbers_are_compared_and_printed(text, number):
    stale = judge_history(text.format(number, 2)).verdict

    assert check_history(text.format(number, 1))
    assert stale.status == "not linearizable"
    assert number[:30] in json.dumps(stale.as_data())
    assert number[:30] in str(stale.violation) + stale.message


def test_a_log_without_dates_may_cross_midnight():
    events = {
        "23:59:58": "0 :invoke :write 1",
        "23:59:59": "0 :ok :write 1",
        "00:00:01": "1 :invoke :read nil",
        "00:00:02": "1 :ok :read nil",
    }
    lines = [f"INFO [{t}] worker 0 - jepsen.util {e}" for t, e in events.items()]

    assert check_history("\n".join(lines)).status == "not linearizable"
    assert check_history("\n".join(lines[2:] + lines[:2])).status == "bad input"
