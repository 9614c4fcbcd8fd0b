"""visitor.py URL CA_FILE LOG_FILE

Sends requests at a constant rate until SIGTERM, whether or not answers come. Every second one has a new connection, and the
others use kept ones. None is repeated. Each adds a line to the log: its start and end in seconds since 1970, and its outcome.
"""
import http.client
import queue
import select
import signal
import ssl
import sys
import threading
import time
import urllib.parse

REQUESTS_PER_SECOND = 20
TIMEOUT_SECONDS = 10

host = urllib.parse.urlsplit(sys.argv[1]).hostname
trust = ssl.create_default_context(cafile=sys.argv[2])
log = open(sys.argv[3], "a", buffering=1)
kept = queue.SimpleQueue()
stopped = threading.Event()


def kept_connection():
    """As every HTTP client does, it drops those that the server has closed."""
    while True:
        try:
            connection = kept.get_nowait()
        except queue.Empty:
            return None
        if connection.sock and not select.select([connection.sock], [], [], 0)[0]:
            return connection
        connection.close()


def visit(keeps):
    began = time.time()
    connection = (keeps and kept_connection()) or http.client.HTTPSConnection(host, context=trust, timeout=TIMEOUT_SECONDS)
    try:
        connection.request("GET", "/")
        answer = connection.getresponse()
        answer.read()
        outcome = str(answer.status)
    except (OSError, http.client.HTTPException) as failure:
        outcome = type(failure).__name__
    if keeps and outcome == "200":
        kept.put(connection)
    else:
        connection.close()
    log.write(f"{began:.3f} {time.time():.3f} {outcome}\n")


signal.signal(signal.SIGTERM, lambda *any: stopped.set())
first = time.monotonic()
sent = 0
while not stopped.wait(first + sent / REQUESTS_PER_SECOND - time.monotonic()):
    threading.Thread(target=visit, args=(sent % 2 == 0,)).start()
    sent += 1
