"""A person's phone with a passkey, in place of a browser."""
import base64
import hashlib
import json
import re
import subprocess

from house import Client


def joined(*parts):
    return ".".join(base64.urlsafe_b64encode(part).decode().rstrip("=") for part in parts)


def openssl(*words, given=b""):
    return subprocess.run(["openssl", *words], input=given, capture_output=True, check=True).stdout


class Device:
    def __init__(self, house, link):
        """Registers its passkey with the link of an invitation."""
        token = link.split("#")[1]
        self.house, self.stranger = house, Client(house, "")
        self.origin = "https://" + house.address.netloc
        self.id = self.stranger.post("session/invitation", token=token).ok()["id"]
        self.key_file = self.id + ".pem"
        openssl("genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256", "-out", self.key_file)
        self.code = self.stranger.post(
            "session/registration", token=token, credential=joined(self.id.encode()), answer=joined(*self.answer("webauthn.create", token)),
            public_key=joined(openssl("pkey", "-in", self.key_file, "-pubout", "-outform", "DER"))).ok()["code"]

    def answer(self, kind, challenge):
        """The authenticator's data and the client's data."""
        user_is_verified = bytes([5, 0, 0, 0, 0])
        return (hashlib.sha256(self.house.address.hostname.encode()).digest() + user_is_verified,
                json.dumps({"type": kind, "challenge": joined(challenge.encode()), "origin": self.origin}).encode())

    def assertion(self, digest=""):
        challenge = self.stranger.post("session/challenge").ok()["challenge"]
        authenticator, client = self.answer("webauthn.get", f"{challenge}:{digest}")
        return joined(authenticator, client, openssl("dgst", "-sha256", "-sign", self.key_file, given=authenticator + hashlib.sha256(client).digest()))

    def sign_in(self):
        answer = self.stranger.post("session/passkey", id=self.id, assertion=self.assertion()).ok(204)
        return Client(self.house, re.search(r"=(\w+);", answer.headers["Set-Cookie"])[1])
