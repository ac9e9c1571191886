"""The password of every PostgreSQL, PgBouncer and Redis server that this Python starts.

Other users of a machine can reach its loopback ports, and read its command lines. So
the password goes to a program in its environment or in a private file.
"""

import secrets

PASSWORD = secrets.token_hex(16)
# Where psql, a follower, a subscriber and redis-cli look for it.
VARIABLES = {"PGPASSWORD": PASSWORD, "REDISCLI_AUTH": PASSWORD}
