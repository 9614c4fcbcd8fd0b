"""The program of VolumeLoad. GET /FUNCTION/NUMBER calls a function, and answers its result."""
import http.server, os, random, sqlite3, threading, time

PAGE = 4096
FILES = 100_000
per_second = 0
committing = threading.Event()
lock = threading.Lock()
commits = 0
db = sqlite3.connect("data/rows.db", isolation_level=None, check_same_thread=False)
db.executescript("pragma journal_mode = wal; pragma synchronous = normal; create table if not exists rows(text)")


def rows():
    return db.execute("select max(rowid) from rows").fetchone()[0]


def update(row):
    db.execute("update rows set text = randomblob(4000) where rowid = ?", (row,))


def fill(mebibytes):
    """Each row takes one page."""
    for number in range(FILES):
        os.makedirs(f"data/files/{number // 100}", exist_ok=True)
        with open(f"data/files/{number // 100}/{number}", "wb") as file:
            file.write(os.urandom(200))
    for _ in range(mebibytes):
        db.execute("insert into rows values " + ",".join(["(randomblob(4000))"] * 256))
    return change(0)


def change(percent):
    """Returns the bytes of the changed pages."""
    chosen = random.sample(range(1, rows() + 1), rows() * percent // 100)
    db.execute("begin")
    for row in chosen:
        update(row)
    db.commit()
    db.executescript("pragma wal_checkpoint(truncate)")
    return len(chosen) * PAGE


def rate(wanted):
    """Returns the commits since the last call."""
    global per_second, commits
    per_second, done, commits = wanted, commits, 0
    (committing.set if wanted else committing.clear)()
    return done


def commit_forever():
    global commits
    due = 0
    while committing.wait():
        due = max(due + 1 / max(per_second, 1), time.monotonic() - 0.1)
        time.sleep(max(0, due - time.monotonic()))
        with lock:
            if per_second:
                update(random.randint(1, rows()))
                commits += 1


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        _, name, number = self.path.split("/")
        with lock:
            body = str({"fill": fill, "change": change, "rate": rate, "echo": int}[name](int(number))).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *ignored):
        pass


threading.Thread(target=commit_forever, daemon=True).start()
http.server.ThreadingHTTPServer.request_queue_size = 1024
http.server.ThreadingHTTPServer((os.environ["HOST"], int(os.environ["PORT"])), Handler).serve_forever()
