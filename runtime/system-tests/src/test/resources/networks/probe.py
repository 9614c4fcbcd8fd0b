"""The programs of the tests of networks: probe.py FUNCTION [ARGUMENT...] prints the function's result.

As the role "web" it runs the function that a request names. It reaches only what its test names, on a machine without a way out.
"""
import base64, concurrent.futures, email.utils, hashlib, hmac, http.client, http.server, json, os, resource, signal, socket
import socketserver, ssl, struct, subprocess, sys, threading, time, urllib.parse

TIMEOUT_SECONDS = 90
# A packet that is dropped gets no answer at all.
CONNECT_TIMEOUT_SECONDS = 10
ABSTRACT_SOCKET = "\0lazuli-test-neighbour"
UDP_PORTS = range(7000, 7100)
held = {}


# Servers

class Server(socketserver.ThreadingTCPServer):
    address_family = socket.AF_INET6
    allow_reuse_address = True
    request_queue_size = 128

    def handle_error(self, request, client):
        if not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(request, client)


class Echo(socketserver.StreamRequestHandler):
    """Answers each line with who it is."""

    def handle(self):
        for line in self.rfile:
            self.wfile.write(name().encode() + b"\n")


class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(self.headers.get(self.path[8:], "") if self.path.startswith("/header/") else name())

    def answer(self, text):
        self.send_response(200)
        self.send_header("Content-Length", len(text.encode()))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *ignored):
        pass


class Probe(Page):
    def do_POST(self):
        self.answer(outcome(*json.loads(self.rfile.read(int(self.headers["Content-Length"])))))


class NameServer(socketserver.BaseRequestHandler):
    """Every name that begins with "stand-in" is at 198.51.100.10."""

    def handle(self):
        query, server = self.request
        question = query[12:query.index(b"\0", 12) + 5]
        known = question.startswith(b"\x08stand-in")
        answers = int(known and question.endswith(b"\0\1\0\1"))
        record = struct.pack("!HHHIH", 0xC00C, 1, 1, 0, 4) + socket.inet_aton("198.51.100.10")
        head = query[:2] + struct.pack("!5H", 0x8180 if known else 0x8183, 1, answers, 0, 0)
        server.sendto(head + question + record * answers, self.client_address)


class Datagrams(socketserver.BaseRequestHandler):
    def handle(self):
        self.request[1].sendto(name().encode(), self.client_address)


def name():
    return os.environ.get("WORD") or os.environ.get("LAZULI_INSTANCE_ID", "stand-in")


def serve(*servers):
    """SIGTERM ends it at once, so only the cloud can let a connection finish."""
    for server in servers:
        threading.Thread(target=server.serve_forever).start()
    print("ready", flush=True)
    signal.pause()


def outside():
    serve(Server(("::", 7), Echo), socketserver.UDPServer(("198.51.100.53", 53), NameServer),
          *[socketserver.UDPServer(("198.51.100.10", port), Datagrams) for port in UDP_PORTS])


def neighbour():
    serve(Server(("::", 7), Echo), Server(("::", 81), Page), socketserver.ThreadingUnixStreamServer(ABSTRACT_SOCKET, Echo))


def worker(port):
    serve(Server(("::", int(port)), Echo))


def web(*ports):
    serve(*[Server(("::", int(port)), Echo) for port in ports], Server(("::", int(os.environ["PORT"])), Probe))


# Clients

def connect(host, port):
    connection = socket.create_connection((host, int(port)), CONNECT_TIMEOUT_SECONDS)
    connection.settimeout(TIMEOUT_SECONDS)
    return connection


def exchange(connection, line="who"):
    connection.sendall(line.encode() + b"\r\n")
    return connection.recv(4096).decode().strip() or "closed"


def accepts(host, port):
    with connect(host, port):
        return "open"


def ask(host, port, line="who"):
    with connect(host, port) as connection:
        return exchange(connection, line)


def hold(host, port):
    held[host] = connect(host, port)
    return exchange(held[host])


def ask_held(host):
    held[host].settimeout(CONNECT_TIMEOUT_SECONDS)
    return exchange(held[host])


def open_flows(most):
    """How many UDP flows it gets. Each socket calls many ports, because slirp4netns is slow with many sockets."""
    for count in range(int(most)):
        if count % len(UDP_PORTS) == 0:
            client = socket.socket(type=socket.SOCK_DGRAM)
            client.settimeout(CONNECT_TIMEOUT_SECONDS)
            held.setdefault("flows", []).append(client)
        client.connect(("198.51.100.10", UDP_PORTS[count % len(UDP_PORTS)]))
        if outcome("exchange", client) == "closed":
            return count
    return most


def ask_first_flow():
    return exchange(held["flows"][0])


def open_connections(most):
    """How many TCP connections it gets. They stay open until close_connections."""
    resource.setrlimit(resource.RLIMIT_NOFILE, resource.getrlimit(resource.RLIMIT_NOFILE)[1:] * 2)
    for count in range(int(most)):
        if outcome("hold", "198.51.100.10", 7) == "closed":
            return count
        held.setdefault("connections", []).append(held["198.51.100.10"])
    return most


def close_connections():
    for connection in held.pop("connections", []):
        connection.close()


def talk(host, port):
    """Asks on one connection, once for each line of its input."""
    with connect(host, port) as connection:
        for line in sys.stdin:
            print(exchange(connection), flush=True)
    return "ended"


def ask_or_explain(host, port):
    """A failure names its cause and its time, rounded to 10 s. The time tells which limit has ended the connection."""
    began = time.monotonic()
    try:
        return ask(host, port)
    except OSError as error:
        return f"{type(error).__name__} after {round(time.monotonic() - began, -1):.0f} s"


def load(host, port, per_second):
    """Connects at a constant rate, however slow the answers are, until its input ends. Counts each outcome."""
    outcomes, threads = [ask(host, port)], []
    reader = threading.Thread(target=sys.stdin.read)
    reader.start()
    print("ready", flush=True)
    began = time.monotonic()
    while reader.is_alive():
        threads.append(threading.Thread(target=lambda: outcomes.append(ask_or_explain(host, port))))
        threads[-1].start()
        reader.join(began + len(threads) / int(per_second) - time.monotonic())
    for thread in threads:
        thread.join()
    return json.dumps({one: outcomes.count(one) for one in sorted(set(outcomes))})


def burst(count, *call):
    with concurrent.futures.ThreadPoolExecutor(int(count)) as clients:
        return " ".join(sorted(set(clients.map(lambda client: outcome(*call), range(int(count))))))


def ask_abstract():
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(ABSTRACT_SOCKET)
        return exchange(connection)


def listen(host, port):
    held[port] = socket.create_server((host, int(port)))
    return "listening"


def resolve(host):
    return socket.gethostbyname(host)


def request(method, url, headers):
    parts = urllib.parse.urlsplit(os.path.expandvars(url))
    connection = http.client.HTTPConnection(parts.netloc)
    connection.sock = connect(parts.hostname, parts.port or 80)
    if parts.scheme == "https":
        connection.sock = ssl.create_default_context().wrap_socket(connection.sock, server_hostname=parts.hostname)
    connection.request(method, urllib.parse.urlunsplit(("", "", *parts[2:])), headers=headers)
    answer = connection.getresponse()
    return answer.status, answer.read().decode()


def get(url, *headers):
    """The body, or any status but 200."""
    status, body = request("GET", url, dict(os.path.expandvars(header).split(": ") for header in headers))
    return body if status == 200 else status


def settings_in(variable):
    return dict(part.split("=", 1) for part in os.environ[variable].split(";") if part)


def blob(method, account, path, query="", source=""):
    """Signs with the key of its own account."""
    own = settings_in("AZURE_STORAGE_CONNECTION_STRING")
    headers = {"x-ms-date": email.utils.formatdate(usegmt=True), "x-ms-version": "2021-12-02"}
    headers.update({"x-ms-copy-source": source} if source else {})
    text = (method + "\n" * 12 + "".join(f"{key}:{value}\n" for key, value in sorted(headers.items()))
            + f"/{account}/{account}/{path}" + query.replace("?", "\n").replace("=", ":"))
    signature = base64.b64encode(hmac.digest(base64.b64decode(own["AccountKey"]), text.encode(), hashlib.sha256)).decode()
    return request(method, f"{own['BlobEndpoint'].rsplit('/', 1)[0]}/{account}/{path}{query}",
                   {**headers, "Authorization": f"SharedKey {account}:{signature}"})[0]


def workflow(account):
    """The status of gRPC for the workflow w1 in that account, with its own signature."""
    own = settings_in("DURABLE_TASK_SCHEDULER_CONNECTION_STRING")
    hub, _, signature = own["TaskHub"].split(".")
    answer = subprocess.run(
        ["curl", "-si", "--http2-prior-knowledge", "-H", "content-type: application/grpc", "-H", "te: trailers", "-H",
         f"taskhub: {hub}.{account}.{signature}", "--data-binary", "@-", own["Endpoint"] + "/TaskHubSidecarService/GetInstance"],
        input=b"\0\0\0\0\x04\x0a\x02w1", capture_output=True, check=True).stdout
    return int(answer.split(b"grpc-status: ")[1].split()[0])


def shell(line):
    return subprocess.getoutput("PATH=$PATH:/usr/sbin; " + line)


def outcome(function, *arguments):
    try:
        return str(globals()[function](*arguments))
    except socket.gaierror:
        return "unknown"
    except ssl.SSLError as error:
        return repr(error)
    except OSError:
        return "closed"


print(outcome(*sys.argv[1:]))
