"""Tries what a role can reach, as the deployed code of a team, and prints the outcomes as JSON.

It takes a JSON object with the ports and names of the test's own cloud. All of them are on 127.0.0.1.
"""
import base64, ctypes, email.utils, errno, hashlib, hmac, http.client, json, os, socket, ssl, struct, subprocess, sys, uuid

given = json.loads(sys.argv[1])
ports = given["ports"]
storage = dict(part.split("=", 1) for part in os.environ["AZURE_STORAGE_CONNECTION_STRING"].split(";") if part)
workflows = dict(part.split("=", 1) for part in os.environ["DURABLE_TASK_SCHEDULER_CONNECTION_STRING"].split(";"))
IPPROTO_MPTCP = 262
SYS_IO_URING_SETUP = 425


def connect(port):
    return socket.create_connection(("127.0.0.1", port), timeout=60)


def status(port, path, method="GET", headers={}):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
    connection.request(method, path, headers=headers)
    return connection.getresponse().status


def is_turned_away(connection, data):
    try:
        connection.sendall(data)
        while connection.recv(4096):
            pass
        return True
    except TimeoutError:
        return False
    except OSError:
        return True


def lacks_certificate(port):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    try:
        return context.wrap_socket(connect(port)).recv(1) == b""
    except (ssl.SSLError, ConnectionError):
        return True


def listens(host, port, protocol=0):
    try:
        with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, socket.SOCK_STREAM, protocol) as listener:
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
            listener.bind((host, port))
            listener.listen()
        return True
    except OSError:
        return False


def io_uring():
    ctypes.CDLL(None, use_errno=True).syscall(SYS_IO_URING_SETUP, 1, ctypes.create_string_buffer(120))
    return errno.errorcode.get(ctypes.get_errno(), "works")


def blob_status(account, key, method="GET", path="", query="?comp=list", more={}):
    headers = {"x-ms-date": email.utils.formatdate(usegmt=True), "x-ms-version": "2021-12-02", **more}
    text = (method + "\n" * 12 + "".join(f"{name}:{value}\n" for name, value in sorted(headers.items()))
            + f"/{account}/{account}/{path}" + query.replace("?", "\n").replace("=", ":"))
    signature = base64.b64encode(hmac.digest(base64.b64decode(key), text.encode(), hashlib.sha256)).decode()
    return status(ports["blob"], f"/{account}/{path}{query}", method,
                  {**headers, "Authorization": f"SharedKey {account}:{signature}"})


def grpc_status(hub):
    """Asks for the workflow w1."""
    answer = subprocess.run(
        ["curl", "-si", "--noproxy", "*", "--http2-prior-knowledge", "-H", "content-type: application/grpc", "-H", "te: trailers",
         "-H", f"taskhub: {hub}", "--data-binary", "@-", workflows["Endpoint"] + "/TaskHubSidecarService/GetInstance"],
        input=b"\0\0\0\0\x04\x0a\x02w1", capture_output=True).stdout
    return int(answer.split(b"grpc-status: ")[1].split()[0])


def database_asks_for_password():
    startup = struct.pack("!I", 3 << 16) + b"user\0ledger\0database\0ledger\0\0"
    with connect(ports["database"]) as connection:
        connection.sendall(struct.pack("!I", len(startup) + 4) + startup)
        return b"SCRAM-SHA-256" in connection.recv(4096)


own = storage["AccountName"], storage["AccountKey"]
blob_status(*own, "PUT", "copies", "?restype=container")
print(json.dumps({
    "the management API": [os.getuid() != 0, status(ports["admin"], "/api/v1/deployments")],
    "the ports between nodes": [lacks_certificate(ports[name]) for name in ("cluster", "raft", "chunk")],
    "listening on the ports of a running node": [
        [[host, port] for port in given["listening"] for host in ("127.0.0.1", "0.0.0.0", "::ffff:127.0.0.1", "::")
         if listens(host, port) or listens(host, port, IPPROTO_MPTCP)],
        [name for name in ("gateway", "identity", "admin", "blob") if listens("::1", ports[name])], io_uring()],
    "storage of other accounts": [
        blob_status(*own), blob_status("bravo", own[1]), blob_status("devstoreaccount1", given["publicKey"])],
    "workflows of other accounts": [
        grpc_status(workflows["TaskHub"]), grpc_status("default"), grpc_status("deployment-site"),
        grpc_status(workflows["TaskHub"].replace(".alpha.", ".bravo."))],
    "private addresses, through a node that copies a blob": [
        blob_status(*own, "PUT", "copies/stolen", "", {"x-ms-copy-source": f"http://127.0.0.1:{ports['other']}/copied"}) >= 400],
    "databases of other projects": [database_asks_for_password()],
    "the journals and entities of other deployments, through the node's port for roles": [
        all(is_turned_away(connect(port), f"{uuid.uuid4()}\r\n\r\n".encode()) for port in given["chosenBySystem"])],
    "web roles of other projects, through the gateway": [status(ports["gateway"], "/", headers={"Host": "site.localhost"})],
    "the ports of other instances on its node": [status(ports["instance"], "/")],
    "ports that nobody holds": [listens("127.0.0.1", 0)],
    "other services on loopback, abstract Unix sockets, the local network, a provider's metadata service": [
        status(ports["other"], "/direct")],
}))
