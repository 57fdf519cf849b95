"""cluster_peer.py PORT INSTALLATION: speaks version 1 of cluster/wire.hpp to the node `a` of the test's folder.

Its bytes are those of a released node. If it has to change, a rolling upgrade breaks.
"""
import socket
import ssl
import struct
import sys
import unittest
from pathlib import Path

port, installation = int(sys.argv[1]), sys.argv[2]
HELLO, FORWARD, ANSWER = 0, 2, 4


def text(words):
    return bytes([len(words)]) + words.encode()


def frame(kind, fields, version=1):
    return struct.pack("!IHH", len(fields), version, kind) + fields


def hello(version=1, oldest=1, of=installation, more=b""):
    return frame(HELLO, struct.pack("!HH", version, oldest) + text(of) + text("peer") + more, version)


def get(path, headers, version=1, more=b""):
    fields = struct.pack("!Q??", 1, False, False) + b"".join(map(text, ["GET", path, "", "127.0.0.1", "request"]))
    fields += bytes([len(headers)]) + b"".join(text(name) + text(value) for name, value in headers.items())
    return frame(FORWARD, fields + text("") + struct.pack("!Q", 0) + more, version)


def connect(certificate="node"):
    context = ssl.create_default_context(cafile="ca.pem")
    if certificate:
        context.load_cert_chain(f"{certificate}.pem", f"{certificate}.key")
    return context.wrap_socket(socket.create_connection(("127.0.0.1", port), 60), server_hostname="127.0.0.1")


def status_for(frames):
    with connect() as link, link.makefile("rb") as answers:
        link.sendall(frames)
        while True:
            size, _, kind = struct.unpack("!IHH", answers.read(8))
            fields = answers.read(size)
            if kind == ANSWER:
                return struct.unpack_from("!Q??i", fields)[3]


class Port(unittest.TestCase):
    def refuses(self, link, sent, why):
        with link:
            try:
                link.sendall(sent)
                while link.recv(4096):
                    pass
            except (ssl.SSLError, ConnectionError):
                pass
        self.assertIn(why, Path("a.log").read_text())

    def test_garbage_and_strangers_get_no_further_than_tls(self):
        self.refuses(socket.create_connection(("127.0.0.1", port), 60), b"\xff" * 100, "TLS has failed: wrong version")
        self.refuses(connect(None), hello(), "did not return a certificate")
        self.refuses(connect("foreign"), hello(), "its certificate is not accepted")

    def test_another_installation_and_a_far_version_are_named(self):
        self.refuses(connect(), hello(of="another"), "peer belongs to the installation another")
        self.refuses(connect(), hello(90, 89), "peer speaks the wire versions 89 to 90")
        self.refuses(connect(), get("/health", {}), "no Hello")

    def test_a_huge_length_or_a_broken_message_closes_the_link(self):
        self.refuses(connect(), hello() + b"\xff" * 8, "a message of 4294967295 bytes")
        self.refuses(connect(), hello() + frame(FORWARD, bytes(10) + b"\xff\xff\xff\xff\x0f"), "cannot be read")

    def test_a_forwarded_request_is_never_from_this_machine(self):
        for path in ["/api/v1/session", "/metrics"]:
            self.assertEqual(status_for(hello() + get(path, {"Host": "127.0.0.1"})), 401)

    def test_the_next_version_may_add_messages_and_fields(self):
        key = {"X-API-Key": Path("api_key").read_text().strip()}
        self.assertEqual(status_for(hello(2, more=b"new") + frame(99, b"new", 2) + get("/api/v1/jobs", key, 2, b"new")), 200)


unittest.main(argv=sys.argv[:1])
