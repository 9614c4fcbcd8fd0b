"""Commits numbered rows to SQLite in WAL mode, stores each number through mmap, and commits to Git, all in data/.

Each row's number is also appended to the file $JOURNAL, outside the volume. So a number that occurs twice there was lost.
GET /add commits a row, and GET /found tells what this process found at its start. "ledger.py load HOST" is a client.
"""
import glob, http.server, json, mmap, os, sqlite3, subprocess, sys, threading, time, urllib.request

FAR = 1 << 20
lock = threading.Lock()


def git(*words):
    return subprocess.run(["git", "-C", "data/git", "-c", "user.name=test", "-c", "user.email=test@localhost", *words],
                          stdout=subprocess.DEVNULL).returncode


def store(number):
    words[0] = number
    words[-1] = number


def add():
    with lock:
        number = db.execute("insert into rows(text) values (randomblob(300))").lastrowid
        store(number)
        journal.write(b"%d\n" % number)
        return number


def commit_to_git():
    with open("data/git/page", "w") as page:
        page.write(str(time.time()))
    git("add", "page")
    git("commit", "-m", "page")


def repeat(work, pause):
    def loop():
        while True:
            work()
            time.sleep(pause)
    threading.Thread(target=loop, daemon=True).start()


def check():
    count, last = db.execute("select count(*), coalesce(max(number), 0) from rows").fetchone()
    faults = {
        "integrity_check": db.execute("pragma integrity_check").fetchall() != [("ok",)],
        "a gap in the rows": count != last,
        "git fsck": git("fsck", "--no-dangling") != 0,
        "the mapped file is of another instant": not last - 1 <= words[-1] <= words[0] <= last,
    }
    return {"rows": last, "faults": ", ".join(name for name in faults if faults[name]), "pid": os.getpid(),
            "migrations": db.execute("pragma user_version").fetchone()[0]}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = json.dumps(add() if self.path == "/add" else found).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *ignored):
        pass


def load(host):
    """Sends ten requests a second, whatever the answers do, until its input ends. Then it prints the failures."""
    failures, threads = [], []

    def send():
        try:
            urllib.request.urlopen(urllib.request.Request("http://127.0.0.1:10088/add", headers={"Host": host}), timeout=170)
        except OSError as e:
            failures.append(str(e))

    def begin():
        thread = threading.Thread(target=send, daemon=True)
        thread.start()
        threads.append(thread)

    repeat(begin, 0.1)
    sys.stdin.read()
    sent = len([thread.join() for thread in list(threads)])
    print(f"{len(failures)} of {sent} requests failed", *set(failures))


if sys.argv[1] == "load":
    load(sys.argv[2])
    sys.exit()

db = sqlite3.connect("data/ledger.db", isolation_level=None, check_same_thread=False, timeout=60)
db.executescript("pragma journal_mode = wal; pragma synchronous = normal; pragma wal_autocheckpoint = 50;"
                 "create table if not exists rows(number integer primary key, text)")
if sys.argv[1] == "migrate":
    # This fails while an instance has the database open.
    db.executescript("pragma journal_mode = delete; pragma user_version = %d"
                     % (db.execute("pragma user_version").fetchone()[0] + 1))
    sys.exit()

mapped = os.open("data/mapped", os.O_RDWR | os.O_CREAT)
os.ftruncate(mapped, FAR)
words = memoryview(mmap.mmap(mapped, FAR)).cast("q")
os.makedirs("data/git", exist_ok=True)
for stale in glob.glob("data/git/.git/**/*.lock", recursive=True):
    os.remove(stale)
git("init", "--quiet")
found = check()
store(found["rows"])
journal = open(os.environ["JOURNAL"], "ab", buffering=0)
repeat(add, 0.005)
repeat(commit_to_git, 0.2)
http.server.ThreadingHTTPServer.request_queue_size = 1024
http.server.ThreadingHTTPServer((os.environ["HOST"], int(os.environ["PORT"])), Handler).serve_forever()
