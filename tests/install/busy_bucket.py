"""Stands before a bucket, and answers every other PUT with 503. Arguments: its port, and the bucket's."""
import http.client
import itertools
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

is_busy = itertools.cycle([True, False])


class Busy(BaseHTTPRequestHandler):
    def do_PUT(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if next(is_busy):
            return self.send_error(503, "SlowDown")
        bucket = http.client.HTTPConnection("127.0.0.1", int(sys.argv[2]))
        bucket.request("PUT", self.path, body, dict(self.headers))
        answer = bucket.getresponse()
        self.send_response(answer.status)
        self.send_header("x-amz-version-id", answer.getheader("x-amz-version-id", ""))
        self.end_headers()
        self.wfile.write(answer.read())


HTTPServer(("127.0.0.1", int(sys.argv[1])), Busy).serve_forever()
