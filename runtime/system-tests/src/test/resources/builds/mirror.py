"""mirror.py COMMAND...: serves package mirrors with a password until its input ends.

They are at 127.0.0.1:4873 in the network that COMMAND enters. npm and Maven come from their public registries. The wheels are made of
this machine's libraries, and NuGet has no packages. Other kinds are the files in ../repositories. Those of the kind 'open' need
no password, because Go sends none over HTTP.
"""
import base64
import functools
import http.server
import importlib.metadata
import io
import pathlib
import re
import socket
import subprocess
import sys
import threading
import urllib.error
import urllib.request
import zipfile

ADDRESS = "http://127.0.0.1:4873/"
LOGIN = "Basic " + base64.b64encode(b"ci:mirror-password").decode()
UPSTREAM = {"npm": subprocess.getoutput("npm config get registry"), "maven": "https://repo.maven.apache.org/maven2/"}


def stem(library):
    return re.sub("[-_.]+", "_", library.name) + "-" + library.version


@functools.cache
def wheel(name):
    library, content = importlib.metadata.distribution(name), io.BytesIO()
    metadata = ["Metadata-Version: 2.1", "Name: " + library.name, "Version: " + library.version]
    with zipfile.ZipFile(content, "w", strict_timestamps=False) as out:
        for top in (library.read_text("top_level.txt") or name.replace("-", "_")).split():
            for file in [library.locate_file(top + ".py"), *library.locate_file(top).rglob("*")]:
                if file.is_file() and file.suffix != ".pyc":
                    out.write(file, file.relative_to(library.locate_file("")))
        for file, text in {"METADATA": "\n".join(metadata + ["Requires-Dist: " + one for one in library.requires or []]),
                           "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
                           "entry_points.txt": library.read_text("entry_points.txt") or "", "RECORD": ""}.items():
            out.writestr(zipfile.ZipInfo(f"{stem(library)}.dist-info/{file}"), text)
    return content.getvalue()


def fetch(kind, path, accept):
    if kind not in ("pypi", *UPSTREAM):
        return "application/octet-stream", (pathlib.Path(__file__).parent.parent / "repositories" / kind / path).read_bytes()
    if kind == "pypi":
        name, file = path.split("/")
        link = stem(importlib.metadata.distribution(name)) + "-py3-none-any.whl"
        return ("application/zip", wheel(name)) if file else ("text/html", f'<a href="{link}">{link}</a>'.encode())
    with urllib.request.urlopen(urllib.request.Request(UPSTREAM[kind] + path, headers={"Accept": accept}), timeout=120) as reply:
        form, body = reply.headers.get_content_type(), reply.read()
    return form, body.replace(UPSTREAM[kind].encode(), f"{ADDRESS}{kind}/".encode()) if "json" in form else body


class Mirror(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        status, form, body = 401, "text/plain", b""
        try:
            if self.headers["Authorization"] == LOGIN or self.path.startswith("/open/"):
                status, (form, body) = 200, fetch(*self.path[1:].split("/", 1), self.headers.get("Accept", "*/*"))
        except urllib.error.HTTPError as refusal:
            status = refusal.code
        except (FileNotFoundError, importlib.metadata.PackageNotFoundError):
            status = 404
        self.send_response(status)
        self.send_header("WWW-Authenticate", 'Basic realm="mirror"')
        self.send_header("Content-Type", form)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body if self.command == "GET" else b"")

    do_HEAD = do_GET


ours, theirs = socket.socketpair()
subprocess.run([*sys.argv[1:], "python3", "-c", "from socket import *; port = create_server(('127.0.0.1', 4873)); "
                "send_fds(socket(fileno=0), [b'.'], [port.fileno()])"], stdin=theirs, check=True)
server = http.server.ThreadingHTTPServer(None, Mirror, bind_and_activate=False)
server.socket = socket.socket(fileno=socket.recv_fds(ours, 1, 1)[1][0])
threading.Thread(target=server.serve_forever, daemon=True).start()
print("ready", flush=True)
sys.stdin.read()
