"""header_signature.py CERTIFICATE FILE…: checks the three references of each file with xmllint and openssl."""
import base64
import hashlib
import re
import subprocess
import sys
from pathlib import Path


def element(name, xml):
    return re.search(f"<{name}[ >].*</{name}>", xml, re.S)[0]


def canonical(part):
    declared = re.sub(r"^<ds:\w+", r'\g<0> xmlns:ds="http://www.w3.org/2000/09/xmldsig#"', part)
    return subprocess.check_output(["xmllint", "--exc-c14n", "-"], input=declared.encode())


Path("signer.pub").write_bytes(subprocess.check_output(["openssl", "x509", "-pubkey", "-noout", "-in", sys.argv[1]]))
for text in (Path(name).read_text() for name in sys.argv[2:]):
    parts = {' URI=""': element("AppHdr", text).replace(element("ds:Signature", text), ""), ' URI="#key"': element("ds:KeyInfo", text), "": element("Document", text)}
    digests = {uri: base64.b64encode(hashlib.sha256(canonical(part)).digest()).decode() for uri, part in parts.items()}
    assert dict(re.findall(r"<ds:Reference(.*?)>.*?<ds:DigestValue>(.*?)<", text)) == digests, text
    Path("signature").write_bytes(base64.b64decode(re.search("<ds:SignatureValue>(.*?)<", text)[1]))
    subprocess.run(["openssl", "dgst", "-sha256", "-verify", "signer.pub", "-signature", "signature"], input=canonical(element("ds:SignedInfo", text)), check=True)
