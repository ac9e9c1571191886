"""The model of PostgreSQL: its SQL, rows and locks, and a client like asyncpg's."""
