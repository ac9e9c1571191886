"""Notice a handler that goes on using a connection after its transaction failed.

The model gives it a new connection, and asyncpg doesn't, so a pass has to say so.
"""

from .replay import Point

NEW_CONNECTION = (
    "This assumes that a retry takes a new connection. In asyncpg, a lost one stays "
    "closed, and one that timed out can stay inside its transaction, so a retry there "
    "may write twice or never commit."
)


def reuses_connection(failed: Point, following: Point) -> bool:
    """Say whether a failure in a transaction can lead to more than a ROLLBACK there.

    That needn't be the next call, because a retry may start with another store.
    """
    calls = [failed, *(earlier for earlier, _ in failed.history)]
    if not any(_sends(each, "BEGIN") for each in calls if each.store == failed.store):
        return False
    seen, ahead = {following}, [following]
    while ahead:
        point = ahead.pop()
        if point.store == failed.store and not _sends(point, "ROLLBACK"):
            return True
        ahead += set(point.following.values()) - seen
        seen.update(point.following.values())
    return False


def _sends(point: Point, keyword: str) -> bool:
    if point.op is None or point.op.method != "execute":
        return False
    return any(
        isinstance(sql, str) and sql.lstrip().upper().startswith(keyword)
        for sql in point.op.args.items[:1]
    )
