"""composer_mirror.py COMMAND...: serves a repository of Composer with a password until its input ends.

It is at 127.0.0.1:4874 in the network that COMMAND enters. Its packages are made of this machine's libraries, which load each
other through PHP's include path.
"""
import base64
import functools
import http.server
import io
import json
import pathlib
import socket
import subprocess
import sys
import threading
import zipfile

LIBRARIES = pathlib.Path("/usr/share/php")
LOGIN = "Basic " + base64.b64encode(b"ci:mirror-password").decode()
# The folders of each package, and what its composer.json has beside name and version.
PACKAGES = {
    "symfony/symfony": ("Symfony Psr Doctrine Egulias Monolog Twig ProxyManager Laminas", {}),
    "laravel/framework": ("Illuminate Brick Carbon Cron Dflydev Dotenv GrahamCampbell Laravel League Nette Opis PhpOption Ramsey"
                          " Swift TijsVerkoyen Webmozart voku",
                          {"require": {"symfony/symfony": "*"}, "autoload": {"files": ["Illuminate/autoload.php"]}}),
    "symfony/framework-bundle": ("", {"require": {"symfony/symfony": "*"}, "autoload": {"files": ["autoload.php"]}}),
}
BUNDLE = "<?php require 'Symfony/Bundle/FrameworkBundle/autoload.php'; require 'Symfony/Component/Dotenv/autoload.php';"


@functools.cache
def archive(name):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", strict_timestamps=False) as out:
        out.writestr("top/autoload.php", BUNDLE)
        for file in (file for top in PACKAGES[name][0].split() for file in (LIBRARIES / top).rglob("*")):
            if file.is_file() and "Intl/Resources/data" not in str(file):
                out.write(file, "top" / file.relative_to(LIBRARIES))
    return content.getvalue()


def answer(path):
    kind, _, name = path.removeprefix("/composer/").rsplit(".", 1)[0].partition("/")
    if kind == "dist":
        return archive(name)
    if kind == "packages":
        return json.dumps({"metadata-url": "/composer/p2/%package%.json"}).encode()
    dist = {"type": "zip", "url": f"http://127.0.0.1:4874/composer/dist/{name}.zip", "reference": name.encode().hex()}
    version = {"name": name, "version": "1.0.0", "dist": dist, "include-path": ["."], **PACKAGES[name][1]}
    return json.dumps({"packages": {name: [version]}}).encode()


class Mirror(http.server.BaseHTTPRequestHandler):

    def do_GET(self):
        try:
            status, body = (200, answer(self.path)) if self.headers["Authorization"] == LOGIN else (401, b"")
        except KeyError:
            status, body = 404, b""
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ours, theirs = socket.socketpair()
subprocess.run([*sys.argv[1:], "python3", "-c", "from socket import *; port = create_server(('127.0.0.1', 4874)); "
                "send_fds(socket(fileno=0), [b'.'], [port.fileno()])"], stdin=theirs, check=True)
server = http.server.ThreadingHTTPServer(None, Mirror, bind_and_activate=False)
server.socket = socket.socket(fileno=socket.recv_fds(ours, 1, 1)[1][0])
threading.Thread(target=server.serve_forever, daemon=True).start()
print("ready", flush=True)
sys.stdin.read()
