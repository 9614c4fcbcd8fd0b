"""writers.py HOST PORT...: writes rows and pushes branches to numbered.py at constant rates, through these gateways in turn.

Each line of its input asks for a line of JSON about the time since the last one:
  progress   waits until a row and a push that begin now are answered
  check      compares all that was ever answered with what the application has
  stop       ends the writes, and waits for those under way
"""
import collections
import concurrent.futures
import itertools
import json
import os
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.request
import uuid

HOST, ROWS_PER_SECOND, PUSHES_PER_SECOND, TIMEOUT = sys.argv[1], 10, 0.5, 60
PORTS = tuple(int(port) for port in sys.argv[2:])
rows, pushes, answered_at, outcomes = {}, {}, [time.monotonic()], collections.Counter()
newest = {"row": 0, "push": 0}
work, stopped = tempfile.mkdtemp(), threading.Event()


def git(*words, text=""):
    return subprocess.run(["git", "-C", work, "-c", "user.name=test", "-c", "user.email=test@example.org", "-c",
                           f"http.extraHeader=Host: {HOST}", *words], input=text, text=True, check=True, capture_output=True,
                          timeout=TIMEOUT).stdout.strip()


def call(port, path, body=None):
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", body, {"Host": HOST})
    return json.load(urllib.request.urlopen(request, timeout=TIMEOUT))


def row(port):
    name = uuid.uuid4().hex
    rows[name] = call(port, "/", name.encode())
    answered_at.append(time.monotonic())


def push(port):
    name = uuid.uuid4().hex
    blob = git("hash-object", "-w", "--stdin", text=os.urandom(20_000).hex())
    commit = git("commit-tree", "-m", name, git("mktree", text=f"100644 blob {blob}\tfile\n"))
    git("push", f"http://127.0.0.1:{port}/repo.git", f"{commit}:refs/heads/{name}")
    pushes[name] = commit


def attempt(write, port):
    began = time.monotonic()
    try:
        write(port)
        newest[write.__name__] = max(newest[write.__name__], began)
        outcomes[write.__name__] += 1
    except Exception as failure:
        outcomes[f"{write.__name__} {failure.code if isinstance(failure, urllib.error.HTTPError) else 'failed'}"] += 1


def repeat(write, per_second):
    with concurrent.futures.ThreadPoolExecutor(1000) as pool:
        start = time.monotonic()
        for number in itertools.count():
            if stopped.wait(max(0, start + number / per_second - time.monotonic())):
                return
            pool.submit(attempt, write, PORTS[number % len(PORTS)])


def stop():
    stopped.set()
    for thread in threads:
        thread.join()
    return {}


def progress():
    began = time.monotonic()
    while min(newest.values()) < began:
        time.sleep(0.1)
    times = sorted(answered_at)
    answered_at[:len(times)] = times[-1:]
    counts = dict(outcomes)
    outcomes.subtract(counts)
    return {"longestGapSeconds": round(max(later - earlier for earlier, later in zip(times, times[1:] + times[-1:])), 1),
            "outcomes": {name: count for name, count in counts.items() if count}}


def check():
    known_rows, known_pushes, clone = dict(rows), dict(pushes), tempfile.mkdtemp()
    found = call(PORTS[0], "/rows")
    git("clone", "--bare", f"http://127.0.0.1:{PORTS[0]}/repo.git", clone)
    git("-C", clone, "fsck", "--full")
    branches = dict(line.split() for line in git("-C", clone, "for-each-ref", "--format=%(refname:short) %(objectname)").split("\n"))
    return {"rows": len(known_rows), "pushes": len(known_pushes), "database": found["check"],
            "lostRows": sum(found["rows"].get(name) != number for name, number in known_rows.items()),
            "numbersTwice": len(known_rows) - len(set(known_rows.values())),
            "lostPushes": sum(branches.get(name) != commit for name, commit in known_pushes.items())}


git("init", "--bare")
threads = [threading.Thread(target=repeat, args=arguments) for arguments in ((row, ROWS_PER_SECOND), (push, PUSHES_PER_SECOND))]
for thread in threads:
    thread.start()
try:
    for line in sys.stdin:
        print(json.dumps({"progress": progress, "check": check, "stop": stop}[line.strip()]()), flush=True)
finally:
    stopped.set()
