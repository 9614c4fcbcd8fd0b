"""rows.py MODE: commits numbered rows to one SQLite file in the volume "data", which several processes share.

Each row has a file beside the database, and another in the volume "files". Both are written within the row's transaction.
The modes are web, work and tick, which write, and "check COUNT", which describes the volumes and the first COUNT rows.
"""
import hashlib, http.server, json, os, signal, sqlite3, sys, threading, time

mode = sys.argv[1]
data, files = os.environ["LAZULI_VOLUME_DATA"], os.environ["LAZULI_VOLUME_FILES"]
directories = [data + "/beside", files]
lock = threading.Lock()


def add():
    with lock:
        db.execute("begin immediate")
        number = db.execute("insert into rows(writer, text) values (?, randomblob(100))", [mode]).lastrowid
        for directory in directories:
            with open(f"{directory}/{number}", "w") as file:
                file.write(mode)
        db.execute("commit")
        return number


def check(first):
    db.execute("begin immediate")
    rows = db.execute("select number, writer, text from rows order by number").fetchall()
    numbers = [row[0] for row in rows]
    found = [{int(name) for name in os.listdir(directory) if name.isdigit()} for directory in directories]
    faults = {
        "integrity_check": db.execute("pragma integrity_check").fetchall() != [("ok",)],
        "a gap in the rows": numbers != list(range(1, len(rows) + 1)),
        "the files are of another instant": any(names - {len(rows) + 1} != set(numbers) for names in found),
    }
    owners = {writer: os.stat(f"{files}/{number}").st_uid for number, writer, _ in rows}
    print(json.dumps({
        "rows": len(rows), "faults": ", ".join(name for name in faults if faults[name]), "owners": owners,
        "digest": hashlib.sha256(repr(rows[:first or len(rows)]).encode()).hexdigest(),
        "web": [number for number, writer, _ in rows if writer == "web"], "seeded": os.path.exists(data + "/first")}))


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = str(add()).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *ignored):
        pass


def connect():
    """Processes that open a new database together get "locked" from the change to WAL, whatever their timeout is."""
    while True:
        try:
            opened = sqlite3.connect(data + "/rows.db", isolation_level=None, check_same_thread=False, timeout=60)
            opened.executescript("pragma journal_mode = wal; pragma synchronous = normal;"
                                 "create table if not exists rows(number integer primary key, writer, text)")
            return opened
        except sqlite3.OperationalError as failure:
            if "locked" not in str(failure):
                raise


signal.signal(signal.SIGTERM, lambda *ignored: os._exit(0))
os.umask(0o002)
os.makedirs(directories[0], exist_ok=True)
os.close(os.open(data + "/rows.db", os.O_RDWR | os.O_CREAT, 0o664))
db = connect()
if mode == "check":
    check(int(sys.argv[2]))
elif mode == "tick":
    add()
elif mode == "work":
    while True:
        add()
        time.sleep(0.2)
else:
    http.server.ThreadingHTTPServer.request_queue_size = 1024
    address = (os.environ.get("HOST", ""), int(os.environ.get("PORT", 8080)))
    http.server.ThreadingHTTPServer(address, Handler).serve_forever()
