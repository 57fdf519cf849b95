# shellcheck shell=bash
# Signatures with keys in SoftHSM, checked by xmlsec1 and by the sandbox.
module=/usr/lib/softhsm/libsofthsm2.so

token() { pkcs11-tool --module "$module" --token-label house --login --pin 246813 "$@"; }

# For each key, LABEL.pub and a certificate LABEL.pem.
make_token() {
  mkdir tokens
  echo "directories.tokendir = $PWD/tokens" >softhsm2.conf
  export SOFTHSM2_CONF=$PWD/softhsm2.conf
  softhsm2-util --init-token --free --label house --so-pin 135792 --pin 246813 >said
  make_certificate issuer
  local kind label id=10
  for kind in rsa:2048 EC:prime256v1; do
    label=${kind%:*}
    token --keypairgen --key-type "$kind" --id $((++id)) --label "$label" >said
    said 'never extractable'
    token --read-object --type pubkey --label "$label" | openssl pkey -pubin -inform der -out "$label.pub"
    openssl x509 -new -subj "/CN=$label" -key issuer.key -force_pubkey "$label.pub" -out "$label.pem"
  done
  echo 246813 >pin
  printf '%s\n' 'vault.refresh_s = 1' '[hsm]' "module = '$module'" 'token = "house"' 'pin = "file:pin"' >settled.toml
  cp "$SETTLED_SOURCE/examples/pain001-2026-11-20.xml" plain.xml
}

test_xmlsec1_accepts_what_a_key_in_the_token_signs() {
  make_token
  local pair
  for pair in rsa:RSA-SHA256 rsa:RSA-SHA512 EC:ECDSA-SHA256; do
    settlectl connector xml sign plain.xml --key "hsm:${pair%:*}" --algorithm "${pair#*:}" >signed.xml
    grep -qi "#${pair#*:}" signed.xml
    ends_with 0 xmlsec1 --verify --pubkey-pem "${pair%:*}.pub" signed.xml
    ends_with 0 settlectl connector xml verify signed.xml --certificate "${pair%:*}.pem"
  done
  # The manual's commands, in which the bank sends our own file back.
  blocks_of operate/secrets.md '```sh hsm' | sed -E 's/pain001/plain/; s/pain002/signed/; s/payments/rsa/; s/(ours|bank).pem/rsa.pem/' >steps
  rm signed.xml
  ends_with 0 bash -e steps
  ends_with 0 xmlsec1 --verify --pubkey-pem rsa.pub signed.xml
  ends_with 65 settlectl connector xml sign plain.xml --key hsm:EC
  said 'none for RSA-SHA256'
  ends_with 65 settlectl connector xml sign plain.xml --key hsm:other
  said 'no private key with the label other'
}

test_only_a_signature_of_the_pinned_key_over_the_whole_document_counts() {
  make_token
  refused() { ends_with 65 settlectl connector xml verify "$2" --certificate "${3:-issuer.pem}" && said "$1"; }
  settlectl connector xml sign plain.xml --key issuer.key --algorithm ECDSA-SHA256 --certificate issuer.pem >signed.xml
  ends_with 0 xmlsec1 --verify --trusted-pem issuer.pem signed.xml
  sed -z 's#<ds:KeyInfo>.*</ds:KeyInfo>##' signed.xml >template.xml
  xmlsec1 --sign --privkey-pem issuer.key template.xml >theirs.xml
  ends_with 0 settlectl connector xml verify theirs.xml --certificate issuer.pem
  refused 'signature is wrong' signed.xml EC.pem
  refused 'no signature' plain.xml
  sed 's/XOF/EUR/' signed.xml >changed.xml
  refused 'signature is wrong' changed.xml
  sed '1a <!DOCTYPE Document>' signed.xml >dtd.xml
  refused DTD dtd.xml
  echo "<Document><Forged/>$(sed 1d signed.xml)</Document>" >wrapped.xml
  refused wrapped wrapped.xml
  sed 's#</ds:Signature>#<ds:Object><Forged/></ds:Object>&#' signed.xml >hidden.xml
  refused wrapped hidden.xml
  sed 's/URI=""/URI="#part"/' signed.xml >part.xml
  refused wrapped part.xml
}

test_a_wrong_pin_is_tried_once() {
  make_token
  echo 000000 >pin
  # OpenSC's spy logs each call to the module.
  SETTLED_HSM_MODULE=$(echo /usr/lib/*/pkcs11-spy.so)
  export PKCS11SPY=$module PKCS11SPY_OUTPUT=$PWD/spy SETTLED_HSM_MODULE
  start_development
  run_bank dakar
  add_bank dakar dakar
  for before in true true kill_and_start; do
    $before
    ends_with 65 settlectl connector set dakar signing_key=hsm:rsa
    said 'refused the PIN'
  done
  ends_with 65 settlectl connector xml sign plain.xml --key hsm:rsa
  said 'refused the PIN'
  [[ $(grep -c ': C_Login$' spy) == 1 ]]
  echo 246813 >pin
  eventually settlectl connector set dakar signing_key=hsm:rsa
}

test_a_token_that_was_away_at_the_start_is_used_when_it_is_back() {
  make_token
  run_bank dakar
  start_development
  open_accounts
  add_bank dakar dakar signing_key=hsm:rsa
  mv tokens away && mkdir tokens
  kill_and_start
  order WAITS >said
  eventually shows connectors/dakar '"has no token" in it["trouble"]'
  mv away/* tokens
  eventually paid_once_each 1 dakar
}

test_an_answer_with_a_wrong_signature_leaves_the_payment_in_doubt() {
  make_token
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bank -keyout bank.key -out bank.pem 2>/dev/null
  echo token-of-the-gateway >bearer
  run_bank dakar --client-signer EC.pem --signing-key bank.key --bearer-token bearer
  start_development
  open_accounts
  cp rsa.pem pinned.pem
  add_bank dakar dakar secret= signing_key=hsm:EC signing_algorithm=ECDSA-SHA256 bank_certificate=file:pinned.pem bearer_token=file:bearer
  local id
  id=$(order SIGNED)
  eventually shows "settlements/$id/timeline" '[(e["http_status"], e["outcome"], e["code"]) for e in it["exchanges"][:2]] == [(201, "unknown", "bad_signature"), (200, "unknown", "bad_signature")]'
  shows "settlements/$id" 'it["status"] == "CONFIRMING"'
  cat bank.pem >>pinned.pem
  eventually shows "settlements/$id" 'it["status"] == "COMPLETED"'
  paid_once_each 1 dakar
}
