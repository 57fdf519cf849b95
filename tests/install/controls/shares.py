"""Strangers and one merchant take what they can get of the server of this test, and the others go on."""
import contextlib
import http.client
import json
import resource
import select
import socket
import unittest

from house import Case, eventually


class Shares(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
        cls.house.start()
        cls.greedy, cls.quiet = cls.house.merchant("greedy", 0), cls.house.merchant("quiet", 1_000)

    def connect(self, opening, port=None):
        line = socket.create_connection(("127.0.0.1", port or self.house.address.port))
        self.addCleanup(line.close)
        line.sendall(opening.encode())
        return line

    def head(self, request, client=None, more=""):
        return f"{request} HTTP/1.1\r\nHost: {self.house.address.netloc}\r\n{f'X-API-Key: {client.key}' if client else 'A: b'}\r\n{more}\r\n"

    def half_sent(self, path, client, size):
        return self.connect(self.head("POST /api/v1/" + path, client, f"Idempotency-Key: k\r\nContent-Type: application/json\r\nContent-Length: {size}\r\n") + "{")

    def status_on(self, line):
        return int(line.recv(4096).split()[1])

    def others_go_on(self):
        for probe in ("health/live", "health"):
            self.assertEqual(self.status_on(self.connect(self.head("GET /api/v1/" + probe))), 200)
        for client in (self.quiet, self.awa):
            self.house.line().close()
            client.get("accounts")

    def test_idle_connections_and_half_sent_requests_of_strangers(self):
        for _ in range(1_500):
            self.connect("")
            self.connect("GET /api/v1/accounts HTTP/1.1\r\n")
            self.half_sent("session", None, 1_000)
        self.assertEqual(self.status_on(self.half_sent("session", None, 1_000_000)), 413)
        self.others_go_on()

    def test_connections_of_one_merchant(self):
        lines = [self.half_sent("transfers", self.greedy, 1_000) for _ in range(4_200)]
        self.assertEqual(self.status_on(lines[-1]), 503)  # so the server has read those before it
        self.refused(self.greedy.call("GET", "accounts"), 503, "your share of the connections")
        self.others_go_on()

    def test_large_bodies_of_one_merchant(self):
        lines = [self.half_sent("transfers", self.greedy, 1_000_000) for _ in range(60)]
        for line in lines:
            with contextlib.suppress(ConnectionError):
                line.sendall(b" " * 900_000)
        self.assertIn(b"your share of the memory", b"".join(line.recv(4096) for line in select.select(lines, [], [])[0]))
        self.assertEqual(self.quiet.post("transfers", purpose="x" * 500_000).status, 422)

    def test_streams_of_one_merchant_and_their_end_with_the_key(self):
        own = self.house.key_for("greedy-erp")
        streams = [self.connect(self.head("GET /api/v1/events", own)) for _ in range(450)]
        statuses = [self.status_on(one) for one in streams]
        self.assertEqual(set(statuses), {200, 503})
        for client in (self.quiet, self.awa):
            self.assertEqual(self.status_on(self.connect(self.head("GET /api/v1/events", client))), 200)
        self.awa.call("DELETE", "keys/" + own.key_id).ok(204)
        eventually(lambda: streams[statuses.index(200)].recv(65_536)[-5:] in (b"", b"0\r\n\r\n"))

    def test_sessions_of_one_merchant(self):
        def sign_in(client):
            line.request("POST", "/api/v1/session", json.dumps({"key": client.key}), {"Content-Type": "application/json"})
            answer = line.getresponse()
            answer.read()
            return answer.headers["Set-Cookie"].split(";")[0]

        line = http.client.HTTPConnection(self.house.address.netloc)
        self.addCleanup(line.close)
        cookies = [sign_in(self.awa), sign_in(self.quiet)]
        for key in [self.house.key_for("greedy-erp") for _ in range(11)]:
            for _ in range(110):
                sign_in(key)
        for cookie in cookies:
            self.assertEqual(self.status_on(self.connect(self.head("GET /api/v1/session", more=f"Cookie: {cookie}\r\n"))), 200)

    def test_idle_connections_to_the_grpc_port(self):
        port = int(self.house.endpoint["grpc"].rsplit(":", 1)[1])
        lines = [self.connect("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", port) for _ in range(1_500)]
        self.assertTrue(lines[-1].recv(9), "the newest connection gets its settings")
        eventually(lambda: not lines[0].recv(4096))
        self.others_go_on()

    def test_calls_that_never_send_their_message(self):
        def frame(kind, flags, stream, payload):
            return len(payload).to_bytes(3, "big") + bytes([kind, flags]) + stream.to_bytes(4, "big") + payload

        for path in ("/settlement.SettlementService/GetSettlementStatus", "/grpc.health.v1.Health/Check"):
            fields = {":method": "POST", ":scheme": "http", ":path": path, ":authority": "a", "te": "trailers", "content-type": "application/grpc"}
            head = b"".join(bytes([0, len(name)]) + name.encode() + bytes([len(value)]) + value.encode() for name, value in fields.items())
            lines = [self.connect("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", int(self.house.endpoint["grpc"].rsplit(":", 1)[1])) for _ in range(3)]
            for line in lines:
                line.sendall(frame(4, 0, 0, b"") + b"".join(frame(1, 4, 2 * n + 1, head) for n in range(1_000)))
            eventually(lambda: any(b"share of the calls" in line.recv(65_536) for line in select.select(lines, [], [])[0]))


class WithTls(Case):
    def test_no_more_than_a_quarter_of_the_port_is_unfinished_handshakes(self):
        resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
        house = self.house.start(server_tls_certificate="etc/certificate.pem", server_tls_key="etc/secrets/tls.key")
        closed = select.poll()
        for _ in range(1_100):
            line = socket.create_connection(("127.0.0.1", house.address.port))
            self.addCleanup(line.close)
            line.sendall(b"\x16")
            closed.register(line, select.POLLIN)
        self.assertLess(eventually(lambda: (count := len(closed.poll())) >= 76 and count), 1_100, "only their time limit has closed them")
        self.awa.ctl("account", "list")


if __name__ == "__main__":
    unittest.main()
