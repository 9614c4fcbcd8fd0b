"""load.py HOST PATH PER_SECOND: sends requests at that rate, whatever the answers do, until its input ends. Prints the answers."""
import concurrent.futures
import select
import sys
import time
import urllib.request


def send():
    request = urllib.request.Request("http://127.0.0.1:10088" + sys.argv[2], headers={"Host": sys.argv[1]})
    return urllib.request.urlopen(request, timeout=170).read().decode().strip()


pool, calls, start = concurrent.futures.ThreadPoolExecutor(2000), [], time.monotonic()
while not select.select([sys.stdin], [], [], max(0, start + len(calls) / int(sys.argv[3]) - time.monotonic()))[0]:
    calls.append(pool.submit(send))
for call in calls:
    print(f"failed: {call.exception()}" if call.exception() else call.result())
