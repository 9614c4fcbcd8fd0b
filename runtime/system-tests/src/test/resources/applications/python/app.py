"""Answers only for its own host name, as Django does."""
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        allowed = self.headers["Host"].split(":")[0] == "python.localhost"
        with open("version.txt", "rb") as version:
            body = version.read() if allowed else b"host not allowed"
        self.send_response(200 if allowed else 400)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET


ThreadingHTTPServer((sys.argv[1], int(sys.argv[2])), Handler).serve_forever()
