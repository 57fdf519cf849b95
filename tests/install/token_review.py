"""Stands in for the token review of a Kubernetes API. Arguments: its port, and the file for the one token that it knows."""
import base64
import json
import pathlib
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

USER = "system:serviceaccount:pay:settled"
CLAIMS = {"sub": USER, "exp": 4102444800, "iat": 1, "kubernetes.io": {"namespace": "pay", "serviceaccount": {"name": "settled", "uid": "1"}}}
TOKEN = ".".join(base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=") for part in ({"alg": "RS256"}, CLAIMS, "signature"))


class Review(BaseHTTPRequestHandler):
    def do_POST(self):
        asked = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(201)
        self.end_headers()
        status = {"authenticated": asked["spec"]["token"] == TOKEN, "user": {"username": USER, "uid": "1"}}
        self.wfile.write(json.dumps({"status": status}).encode())


server = HTTPServer(("127.0.0.1", int(sys.argv[1])), Review)
pathlib.Path(sys.argv[2]).write_text(TOKEN)
server.serve_forever()
