"""What grpc_test.sh asks of the settled in its folder."""
import base64
import hmac
import itertools
import json
import os
import shutil
import signal
import time
import unittest
import urllib.error
import urllib.request
import uuid
from pathlib import Path

import grpc
import health_pb2
import health_pb2_grpc
import reflection_pb2
import reflection_pb2_grpc
import settlement_pb2 as pb
import settlement_pb2_grpc
from house import eventually

Code = grpc.StatusCode
endpoint = json.loads(Path("settled-dev/endpoint.json").read_text())
house = endpoint["api_key"]
channel = grpc.insecure_channel(endpoint["grpc"])


def call(method, request, key=house, more=(), over=channel):
    stub = settlement_pb2_grpc.SettlementServiceStub(over)
    return getattr(stub, method)(request, metadata=[("authorization", "Bearer " + key), *more], timeout=200)


def rest(method, path, body=None, idempotency_key="none", key=house):
    headers = {"X-API-Key": key, "Content-Type": "application/json", "Idempotency-Key": idempotency_key}
    data = None if body is None else json.dumps(body).encode()
    try:
        answer = urllib.request.urlopen(urllib.request.Request(f"{endpoint['http']}/api/v1/{path}", data, headers, method=method))
    except urllib.error.HTTPError as refusal:
        answer = refusal
    with answer:
        return json.loads(answer.read() or "{}")


def fields(**changed):
    return dict(obligation_id=uuid.uuid4().hex, from_bank="ABIDCIAB", to_bank="DAKRSNDA", amount="100", currency="XOF") | changed


def order(**changed):
    return pb.SettlementRequest(**({"idempotency_key": uuid.uuid4().hex} | fields(**changed)))


def batch(*orders):
    return pb.SettlementBatchRequest(idempotency_key=uuid.uuid4().hex, orders=orders)


def partner(name, bic):
    rest("PUT", f"records/participant/{name}", {"value": {"kind": "bank", "name": name, "bic": bic}})
    rest("PUT", f"records/client/{name}", {"value": {"participant": name, "role": "operator"}})
    return rest("POST", "keys", {"client": name})


def follow(key=house, over=channel, **wanted):
    stream = call("StreamSettlementEvents", pb.StreamRequest(**wanted), key, over=over)
    stream.initial_metadata()
    return stream


def lag_of_streams():
    items = rest("GET", "health/detailed")["items"]
    return next((int(one["detail"].split()[1][:-1]) for one in items if one["name"] == "events:streams"), None)


def serves(over):
    try:
        status = health_pb2_grpc.HealthStub(over).Check(health_pb2.HealthCheckRequest(service="settlement.SettlementService")).status
    except grpc.RpcError:
        return False
    return status == health_pb2.HealthCheckResponse.SERVING


class Case(unittest.TestCase):
    def refused(self, code, work, *arguments):
        """Returns the problem, which is empty if gRPC itself has refused."""
        with self.assertRaises(grpc.RpcError) as caught:
            work(*arguments)
        self.assertEqual(caught.exception.code(), code, caught.exception.details())
        problem = pb.Problem()
        for detail in pb.StatusDetails.FromString(dict(caught.exception.trailing_metadata()).get("grpc-status-details-bin", b"")).details:
            detail.Unpack(problem)
        return problem


class Calls(Case):
    def test_an_order_is_settled_and_the_balances_follow(self):
        def balances():
            wanted = [("GetVostroBalance", "COTOBJBJ"), ("GetNostroBalance", "ABIDCIAB")]
            return [int(call(method, pb.BalanceRequest(bank=bank, currency="XOF")).accounts[0].balance) for method, bank in wanted]

        before = balances()
        paid = call("ExecuteSettlement", order(from_bank="COTOBJBJ", to_bank="ABIDCIAB", purpose="Café", wait_seconds=60)).settlement
        self.assertEqual((paid.status, paid.outcome, paid.purpose), ("COMPLETED", "succeeded", "Café"))
        self.assertEqual(call("GetSettlementStatus", pb.SettlementStatusRequest(settlement_id=paid.id)), paid)
        self.assertEqual(balances(), [one - 100 for one in before])

    def test_one_key_over_both_fronts_is_one_payment(self):
        same = fields(obligation_id=" both ", allow_repeat=True)
        first = rest("POST", "settlements", same | {"metadata": {"b": "é", "a": [1]}}, "both")
        again = call("ExecuteSettlement", pb.SettlementRequest(metadata='{ "b": "é", "a": [1] }', **same), more=[("idempotency-key", "both")])
        self.assertEqual((again.settlement.id, again.replayed), (first["id"], True))
        self.assertEqual(self.refused(Code.ALREADY_EXISTS, call, "ExecuteSettlement", order(idempotency_key="both")).existing, first["id"])

        many = [fields(), fields(amount="1.5"), fields(from_bank="NONESNDA"), fields()]
        request = batch(*many)
        results = call("ExecuteSettlementBatch", request).results
        over_rest = rest("POST", "settlements/batch", many, request.idempotency_key)
        self.assertEqual((over_rest["accepted"], over_rest["replayed"]), (0, 2))
        self.assertEqual([one.settlement.id or one.problem.detail for one in results],
                         [one.get("detail") or one["settlement"]["id"] for one in over_rest["results"]])

    def test_a_wrong_order_gets_the_problem_of_rest(self):
        for wrong in [{"amount": "1.5"}, {"currency": "ZZZ"}, {"to_bank": "ABIDCIAB"}, {"priority": "NOW"}, {"settlement_date": "2001-01-01"}]:
            problem = self.refused(Code.INVALID_ARGUMENT, call, "ExecuteSettlement", order(**wrong))
            wanted = rest("POST", "settlements", fields(**wrong))
            self.assertEqual(list(problem.errors), [pb.Problem.Error(**one) for one in wanted["errors"]])
            self.assertEqual((problem.detail, problem.status), (wanted["detail"], wanted["status"]))
        french = self.refused(Code.INVALID_ARGUMENT, call, "ExecuteSettlement", order(idempotency_key=""), house, [("accept-language", "fr")])
        self.assertIn("la clé manque", french.detail)

    def test_a_message_that_is_broken_unknown_or_too_large_is_refused(self):
        def send(data):
            channel.unary_unary("/settlement.SettlementService/ExecuteSettlement")(data, metadata=[("x-api-key", house)])

        good = order().SerializeToString()
        for data, code in [(good[:-1], "malformed_body"), (good + b"\x5a\x01\xff", "malformed_body"), (good + b"\xf8\x01\x01", "unknown_field")]:
            self.assertEqual(self.refused(Code.INVALID_ARGUMENT, send, data).code, code)
        for wrong in [{"metadata": "[1]"}, {"metadata": "{"}, {"purpose": "a\0b"}, dict.fromkeys(fields(), "é" * 50_000)]:
            self.assertTrue(self.refused(Code.INVALID_ARGUMENT, call, "ExecuteSettlement", order(**wrong)).errors)
        self.refused(Code.RESOURCE_EXHAUSTED, send, bytes(5 << 20))
        for count in [0, 1_001, 1_000_000]:
            self.refused(Code.INVALID_ARGUMENT, call, "ExecuteSettlementBatch", pb.SettlementBatchRequest.FromString(b"\x0a\x01k" + b"\x12\x00" * count))

    def test_no_call_shows_or_changes_anything_of_another_participant(self):
        key = partner("niamey", "NIAMNENI")["key"]
        foreign = call("ExecuteSettlement", order()).settlement.id
        requests = {"ExecuteSettlement": (order(), Code.PERMISSION_DENIED),
                    "GetSettlementStatus": (pb.SettlementStatusRequest(settlement_id=foreign), Code.NOT_FOUND),
                    "ReconcileAccounts": (pb.ReconcileRequest(), Code.PERMISSION_DENIED),
                    "GetNostroBalance": (pb.BalanceRequest(), Code.NOT_FOUND),
                    "GetVostroBalance": (pb.BalanceRequest(bank="ABIDCIAB"), Code.NOT_FOUND)}
        for method, (request, code) in requests.items():
            self.refused(code, call, method, request, key)
            self.refused(Code.UNAUTHENTICATED, call, method, request, "sk_test_nobody")
        self.assertEqual(call("ExecuteSettlementBatch", batch(order()), key).results[0].problem.code, "forbidden")
        own = rest("POST", "accounts", {"kind": "vostro", "bank": "NIAMNENI", "currency": "XOF"})["id"]
        stream = follow(key, after="0")
        self.assertEqual(next(stream).subject, own)
        stream.cancel()
        self.assertNotIn("available", call("ExecuteSettlement", order(from_bank="NIAMNENI"), key).settlement.detail)
        self.assertEqual(len(pb.DESCRIPTOR.services_by_name["SettlementService"].methods), len(requests) + 2)

    def test_a_token_stands_for_its_client_and_a_payment_token_for_nothing(self):
        def encoded(data):
            return base64.urlsafe_b64encode(data).rstrip(b"=")

        partner("bamako", "BAMKMLBA")
        rest("PUT", "records/identity/erp", {"value": {"client": "bamako", "issuer": "shared_secret", "subject": "erp"}})
        claims = {"sub": "erp", "aud": "settled", "exp": int(time.time()) + 600, "groups": [f"group-{n:04}" for n in range(600)]}
        signed = encoded(b'{"alg":"HS256"}') + b"." + encoded(json.dumps(claims).encode())
        token = signed + b"." + encoded(hmac.digest(os.environb[b"JWT_SECRET_KEY"], signed, "sha256"))
        self.assertEqual([one.bank for one in call("GetVostroBalance", pb.BalanceRequest(), token.decode()).accounts], ["BAMKMLBA"])
        wallet = rest("GET", "accounts?kind=wallet")["data"][0]["id"]
        of_page = rest("POST", "payment-tokens", {"amount": "500", "currency": "XOF", "account": wallet})["token"]
        self.refused(Code.PERMISSION_DENIED, call, "ExecuteSettlement", order(), of_page)

    def test_both_fronts_use_up_one_rate(self):
        key = partner("lome", "LOMETGTG")["key"]
        rest("PUT", "records/rate_limit/lome", {"value": {"requests": 2, "seconds": 3600}})
        call("GetVostroBalance", pb.BalanceRequest(), key)
        self.assertIn("data", rest("GET", "windows", key=key))  # in a cluster, the owner answers and counts this list
        self.assertGreater(self.refused(Code.RESOURCE_EXHAUSTED, call, "GetVostroBalance", pb.BalanceRequest(), key).retry_after_seconds, 0)

    def test_a_stream_resumes_by_id_and_ends_with_its_key(self):
        made = partner("ouaga", "OUAGBFBF")
        stream = follow(made["key"], kind="settlement.")
        paid = call("ExecuteSettlement", order(from_bank="OUAGBFBF", wait_seconds=60)).settlement.id
        first = next(stream)
        stream.cancel()
        stream = follow(made["key"], after=first.id)
        self.assertEqual([(one.kind, one.subject) for one in [first, next(stream)]], [("settlement.executing", paid), ("settlement.completed", paid)])
        rest("DELETE", "keys/" + made["id"])
        self.refused(Code.UNAVAILABLE, next, stream)
        self.refused(Code.INVALID_ARGUMENT, next, follow(after="0-999999999"))
        eventually(lambda: lag_of_streams() is None)

    def test_a_client_that_does_not_read_delays_nobody_and_misses_nothing(self):
        narrow = grpc.insecure_channel(endpoint["grpc"], [("grpc.http2.bdp_probe", 0)])
        stream = follow(over=narrow, after="0")
        call("ExecuteSettlementBatch", batch(*(order() for _ in range(1_000))))
        eventually(lambda: not rest("GET", "fund-locks")["data"] and (lag_of_streams() or 0) > 200)
        self.assertEqual([one.id for one in itertools.islice(stream, 2_000)], [f"0-{n + 1}" for n in range(2_000)])
        narrow.close()
        # A slow sandbox may have opened its breaker under this load, and only a payment closes it.
        call("ExecuteSettlement", order(wait_seconds=60))

    def test_reconciliation_finds_the_charge_of_the_demo(self):
        reports = {one.bank: one for one in call("ReconcileAccounts", pb.ReconcileRequest()).reports}
        self.assertEqual((reports["ACCRGHAC"].not_in_books, reports["ACCRGHAC"].unexplained), ("-35.00", "0.00"))
        self.refused(Code.INVALID_ARGUMENT, call, "ReconcileAccounts", pb.ReconcileRequest(account_id="mine"))

    def test_health_and_reflection_need_no_key(self):
        eventually(lambda: serves(channel))
        ask = reflection_pb2_grpc.ServerReflectionStub(channel).ServerReflectionInfo
        listed, = ask(iter([reflection_pb2.ServerReflectionRequest(list_services="")]))
        self.assertIn("settlement.SettlementService", [one.name for one in listed.list_services_response.service])
        for one in listed.list_services_response.service:
            described, = ask(iter([reflection_pb2.ServerReflectionRequest(file_containing_symbol=one.name)]))
            self.assertTrue(described.HasField("file_descriptor_response"), one.name)


class Stopping(Case):
    def test_streams_end_and_a_call_that_waits_gets_the_order_as_it_stands(self):
        stream = follow(kind="settlement.pending")
        stuck = follow(over=grpc.insecure_channel(endpoint["grpc"], [("grpc.http2.bdp_probe", 0)]), after="0")
        request = order(from_bank="LOMETGTG", amount="900000000", insufficient_funds="queue", wait_seconds=60)
        waits = settlement_pb2_grpc.SettlementServiceStub(channel).ExecuteSettlement.future(request, metadata=[("x-api-key", house)])
        next(stream)
        os.kill(endpoint["pid"], signal.SIGTERM)
        self.refused(Code.UNAVAILABLE, list, stream)
        self.assertEqual(waits.result().settlement.waiting_for, "liquidity")
        self.assertRaises(grpc.RpcError, list, stuck)


class TlsForAll(Case):
    def test_no_client_needs_a_certificate(self):
        with grpc.secure_channel(endpoint["grpc"], grpc.ssl_channel_credentials(Path("port.pem").read_bytes())) as over:
            eventually(lambda: serves(over))


class Tls(Case):
    def test_only_the_right_certificates_get_in(self):
        def gets_in(*files):
            with grpc.secure_channel(endpoint["grpc"], grpc.ssl_channel_credentials(*(Path(one).read_bytes() for one in files))) as over:
                return serves(over)

        own = ["client.key", "client.pem"]
        shutil.copy("port.pem", "old.pem")
        eventually(lambda: gets_in("old.pem", *own))
        self.assertFalse(serves(channel) or gets_in("old.pem") or gets_in("old.pem", "new.key", "new.pem"))
        shutil.copy("new.pem", "port.pem")
        eventually(lambda: "certificate_not_taken" in Path("settled.log").read_text())
        self.assertTrue(gets_in("old.pem", *own))
        shutil.copy("new.key", "port.key")
        eventually(lambda: gets_in("new.pem", *own))


unittest.main()
