"""An application that knows nothing of Lazuli, and never syncs. It numbers rows in SQLite, and serves a Git repository.

Beside its volume it appends its run's id to the file $PULSE ten times a second, so a test sees which runs were alive together.
"""
import http.server
import json
import os
import sqlite3
import subprocess
import threading
import time
import uuid

RUN = uuid.uuid4().hex
lock = threading.Lock()
db = sqlite3.connect("data/rows.db", isolation_level=None, check_same_thread=False)
db.executescript("pragma journal_mode = wal; pragma synchronous = off; create table if not exists rows(id text)")
if not os.path.exists("data/repo.git/HEAD"):
    subprocess.run("git init -q --bare data/repo.git", shell=True, check=True)
GIT = {"PATH": os.environ["PATH"], "GIT_PROJECT_ROOT": os.path.abspath("data"), "GIT_HTTP_EXPORT_ALL": "1", "REMOTE_USER": "test",
       "GIT_CONFIG_COUNT": "1", "GIT_CONFIG_KEY_0": "core.fsync", "GIT_CONFIG_VALUE_0": "none"}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path.startswith("/repo.git/"):
            return self.git(b"")
        with lock:
            self.answer({"check": db.execute("pragma integrity_check").fetchone()[0],
                         "rows": dict(db.execute("select id, rowid from rows"))} if self.path == "/rows" else RUN)

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path.startswith("/repo.git/"):
            return self.git(body)
        with lock:
            number = db.execute("insert into rows values (?)", [body.decode()]).lastrowid
        self.answer(number)

    def answer(self, value):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())

    def git(self, body):
        """Streams the answer as Git writes it: the status first, and the outcome of a push later."""
        path, _, query = self.path.partition("?")
        with subprocess.Popen(["git", "http-backend"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=GIT | {
                "REQUEST_METHOD": self.command, "PATH_INFO": path, "QUERY_STRING": query, "CONTENT_LENGTH": str(len(body)),
                "CONTENT_TYPE": self.headers.get("Content-Type", ""),
                "HTTP_CONTENT_ENCODING": self.headers.get("Content-Encoding", "")}) as backend:
            backend.stdin.write(body)
            backend.stdin.close()
            self.wfile.write(b"HTTP/1.0 200 OK\r\n")
            while part := backend.stdout.read1():
                self.wfile.write(part)

    def log_message(self, *_):
        pass


def pulse():
    with open(os.environ["PULSE"], "a", buffering=1) as file:
        while True:
            print(RUN, file=file)
            time.sleep(0.1)


threading.Thread(target=pulse, daemon=True).start()
http.server.ThreadingHTTPServer.request_queue_size = 1024
http.server.ThreadingHTTPServer(("", int(os.environ["PORT"])), Handler).serve_forever()
