"""A SQLite application that knows nothing of Lazuli. Each POST is one commit, and its answer is a number."""
import asyncio
import os
import random
import sqlite3

ROWS = 16384
db = sqlite3.connect("data/rows.db", isolation_level=None)
db.executescript("""pragma journal_mode = wal; pragma synchronous = normal;
    create table if not exists pages(body blob); create table if not exists numbers(note text)""")


def fill():
    """64 MiB, in one page for each row. The log would keep that length, so it is truncated."""
    db.execute("""insert into pages with recursive n(i) as (select 1 union all select i + 1 from n where i < ?)
        select randomblob(4000) from n""", [ROWS])
    return db.execute("pragma wal_checkpoint(truncate)").fetchone()[0]


def append():
    return db.execute("insert into numbers values (hex(randomblob(16)))").lastrowid


def overwrite():
    return db.execute("update pages set body = randomblob(4000) where rowid = ?", [random.randint(1, ROWS)]).rowcount


class Http(asyncio.Protocol):
    def connection_made(self, transport):
        self.transport, self.received = transport, b""

    def data_received(self, data):
        *heads, self.received = (self.received + data).split(b"\r\n\r\n")
        for head in heads:
            body = b"%d" % {b"/fill": fill, b"/append": append, b"/overwrite": overwrite}.get(head.split()[1], int)()
            self.transport.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))


loop = asyncio.new_event_loop()
loop.run_until_complete(loop.create_server(Http, port=int(os.environ["PORT"]), backlog=256))
loop.run_forever()
