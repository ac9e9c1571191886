"""What the reader has answered in this kernel: as a table and as a picture.

In a running notebook, on Binder or on one's own machine, Python can read the answers
of that session: `progress()` gives them as a table, `progress_chart()` as a picture.
"""

from .question import Question

ANSWERS = {}  # question id -> what the page told last


def record(answer):
    """Keep the newest state of one question, as the page sends it."""
    ANSWERS[answer["id"]] = answer


def _answer_text(question: Question, answer: list[str]) -> str:
    """Return the chosen options or ordered items in words. A number stays as it is."""
    from .text import plain

    options, _ = question.asks()
    texts = {option.key: plain(option.text) for option in options}
    return "; ".join(texts.get(key, key) for key in answer)


def progress(folder=None):
    """Table of all questions and one's own answers, as a pandas DataFrame.

    Columns: question, section, topic, when ("before" is a bet and has no score),
    answered, tries (a count), right, and the text of the answer that was given.
    """
    import pandas

    from .course import open_course
    from .study.catalog import topic_titles

    course = open_course(folder)
    topics = topic_titles(course)
    rows = []
    for question in course.questions.values():
        state = ANSWERS.get(question.id, {})
        rows.append(
            {
                "question": question.id,
                "section": question.id[0],
                "topic": topics[question.id],
                "when": question.when,
                "answered": bool(state.get("tries") or state.get("credited")),
                "tries": state.get("tries", 0),
                "right": bool(state.get("right") or state.get("credited")),
                "answer": _answer_text(question, state.get("answer", [])),
            }
        )
    return pandas.DataFrame(rows)


def progress_chart(folder=None):
    """Draw the score of each section with matplotlib: right, tried, not yet tried."""
    import matplotlib.pyplot as plt

    table = progress(folder)
    table = table[table["when"] == "after"]
    right = table["right"].groupby(table["section"]).sum()
    tried = table["answered"].groupby(table["section"]).sum() - right
    total = table.groupby("section").size()
    _, axes = plt.subplots(figsize=(6, 0.6 + 0.5 * len(total)))
    start = 0 * total
    for name, part, colour, hatch in [
        ("correct", right, "#009E73", ""),
        ("incorrect", tried, "#E69F00", "//"),
        ("unanswered", total - right - tried, "none", ""),
    ]:
        axes.barh(
            total.index,
            part,
            left=start,
            label=name,
            color=colour,
            hatch=hatch,
            edgecolor="#666666",
        )
        start = start + part
    # In a frame, the space after a short bar looks like unanswered questions.
    axes.spines[["top", "right"]].set_visible(False)
    axes.invert_yaxis()
    axes.xaxis.get_major_locator().set_params(integer=True)
    axes.set_xlabel("questions")
    axes.set_ylabel("section")
    axes.legend(ncols=3, loc="lower left", bbox_to_anchor=(0, 1), frameon=False)
    plt.show()
