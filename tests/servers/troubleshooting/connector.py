"""A stand-in for a change data capture connector, on the real replication protocol."""

import struct

from psycopg.pq import ExecStatus

from locks_and_quorums.servers import wait_until

COMMIT = b"C"
START = """START_REPLICATION SLOT cdc LOGICAL 0/0
           (proto_version '1', publication_names 'cdc')"""


class Connector:
    """Confirms only the transactions that it receives, as Debezium's manual describes.

    pg_recvlogical and psycopg2 won't do, because they also confirm keepalives.
    """

    def __init__(self, server):
        self.server = server
        self.confirmed = 0
        self.commits = 0
        self._connect()

    def _connect(self):
        self.connection = self.server.connect(autocommit=True, replication="database")
        started = self.connection.pgconn.exec_(START.encode())
        assert started.status == ExecStatus.COPY_BOTH, started.error_message

    def close(self):
        self.connection.close()

    def restart(self):
        self.close()
        active = "SELECT active FROM pg_replication_slots"
        wait_until(lambda: not self.server.ask(active), "the slot to be released")
        self._connect()

    def catch_up(self):
        """Read all that the server has written, and wait until it has the reply."""
        end = self.server.ask("SELECT pg_current_wal_flush_lsn() - '0/0'")
        wait_until(lambda: self._read() >= end, "the connector to read", deadline=30)
        self._reply()
        heard = "SELECT confirmed_flush_lsn - '0/0' >= %s FROM pg_replication_slots"
        wait_until(lambda: self.server.ask(heard, self.confirmed), "its reply")

    def _read(self):
        """Take the waiting messages, and return how far the server says it has read."""
        stream, position = self.connection.pgconn, 0
        self._reply()
        stream.consume_input()
        while message := bytes(stream.get_copy_data(1)[1]):
            if message.startswith(b"k"):  # a keepalive
                (position,) = struct.unpack_from("!Q", message, 1)
            elif message[25:26] == COMMIT:  # after the 25 bytes of the header
                (self.confirmed,) = struct.unpack_from("!Q", message, 1)
                self.commits += 1
        return position

    def _reply(self):
        """Send the written, flushed and applied positions, and ask for a keepalive."""
        status = struct.pack("!cQQQQ?", b"r", *[self.confirmed] * 3, 0, True)
        self.connection.pgconn.put_copy_data(status)
        self.connection.pgconn.flush()
