# shellcheck shell=bash
# The test speaks for the bank FILASNDA: it writes the bank's reports, and reads what follows from them.

# It takes our files, and neither pays nor answers.
quiet_bank() { # more settings
  begin_payouts
  file_bank FILASNDA "$@"
  fault FILASNDA '{"kind":"drop_before","op":"FILE","rate":1}'
}

# Sets `file`, our message, and `refs`, the end-to-end ids of the slices.
# shellcheck disable=SC2034
note_ids() {
  read -ra refs < <(api GET payouts | member '" ".join(s["end_to_end_id"] for s in it["data"][0]["slices"])')
  file=$(our_message)
}
has_left() { shows payouts 'all(s["file"] for s in it["data"][0]["slices"])' && shows "bank-files/$(last_slice file)" 'it["state"] == "delivered"'; }
send() { # amount, more flags
  ends_with 0 payout "$@"
  eventually has_left
  note_ids
}

tag() { [[ ! $2 ]] || echo "<$1>$2</$1>"; }
xof() { echo "<$1 Ccy=\"XOF\">$2</$1>"; }
because() { tag StsRsnInf "$(tag Rsn "$(tag Cd "$1")")"; }
header() { tag GrpHdr "$(tag MsgId "REPORT-$SRANDOM")"; }

line() { # end-to-end id, status, reason
  tag TxInfAndSts "$(tag OrgnlEndToEndId "$1")$(tag TxSts "$2")$(because "${3:-}")"
}
# About `file`. `group` has what it says of the whole file.
status_report() { # what it says of the batch, its lines
  tag Document "$(tag CstmrPmtStsRpt "$(header)$(tag OrgnlGrpInfAndSts "$(tag OrgnlMsgId "$file")${group:-}")
    $(tag OrgnlPmtInfAndSts "$(tag OrgnlPmtInfId "$file")$*")")"
}
returned() { # end-to-end id, amount, the id of the return, more elements
  tag TxInf "$(tag RtrId "$3")$(tag OrgnlEndToEndId "$1")${4:-}$(xof RtrdIntrBkSttlmAmt "$2")<RtrRsnInf><Rsn><Cd>AC04</Cd></Rsn></RtrRsnInf>"
}
returns() { tag Document "$(tag PmtRtr "$(header)$*")"; } # its lines

# Ends when we have moved the file to the archive, or to the folder `moved_to`.
bank_says() { # reads the file
  local name=answer-$SRANDOM.xml
  cat >"$name"
  mv "$name" FILASNDA/files/inbox
  eventually compgen -G "FILASNDA/files/[aq]*/*$name"
  compgen -G "FILASNDA/files/${moved_to:-archive}/*$name" >/dev/null
}

slices_show() { shows payouts "' '.join(str(s['$1']) for s in it['data'][0]['slices']) == '${*:2}'"; } # member, values
payer_holds() { shows "accounts/$(<payer)" "it['held'] == '$1'"; }
open_breaks() { shows breaks "sum(b['state'] == 'open' for b in it['data']) == $1"; }
has_break() { # texts that one open break has
  local text all=True
  for text in "$@"; do all+=" and '$text' in str(b)"; done
  shows breaks "any(b['state'] == 'open' and $all for b in it['data'])"
}

# A gateway behind OpenSSH. While the file `takes` exists, it moves each closed upload to the folder `taken`.
# While `cuts` exists, it hangs up in place of its answer to the close; `cuts_once` does so one time.
gateway_bank() { # more settings
  begin_payouts
  open_treasury FILASNDA
  mkdir -p FILASNDA/files/{outbox,inbox,archive,quarantine} taken ssh
  cat >gateway.py <<'PYTHON'
import os, subprocess, sys
OPEN, CLOSE, WRITING = 3, 4, 2
os.chdir(os.path.dirname(sys.argv[0]))
server = subprocess.Popen(["/usr/lib/openssh/sftp-server", *sys.argv[1:]], stdin=subprocess.PIPE, stdout=subprocess.PIPE)

def pass_on(packet, to):
    to.write(len(packet).to_bytes(4, "big") + packet)
    to.flush()

def packet_of(source):
    return source.read(int.from_bytes(source.read(4), "big"))

upload = None
while request := packet_of(sys.stdin.buffer):
    pass_on(request, server.stdin)
    answer = packet_of(server.stdout)
    if request[0] == OPEN:
        end = 9 + int.from_bytes(request[5:9], "big")
        upload = request[9:end].decode() if request[end + 3] & WRITING else None
    if request[0] == CLOSE and upload:
        if os.path.exists("takes"):
            os.rename(upload, f"taken/{len(os.listdir('taken'))}-{os.path.basename(upload)}")
        if os.path.exists("cuts_once"):
            sys.exit(os.remove("cuts_once"))
        if os.path.exists("cuts"):
            sys.exit()
        upload = None
    pass_on(answer, sys.stdout.buffer)
PYTHON
  local port sshd
  port=$(free_port)
  "$SETTLED_SOURCE/tests/peers/openssh/sshd.sh" ssh "$port" 2>>sshd.log &
  sshd=$!
  children+=("$sshd")
  eventually listens 1
  sed -i "s|^ForceCommand .*|ForceCommand /usr/bin/python3 -S $PWD/gateway.py ${forbids:+-P $forbids}|" ssh/sshd_config
  kill -HUP "$sshd"
  eventually listens 2
  at=sftp://127.0.0.1:$port$PWD/FILASNDA/files add_file_bank FILASNDA "user=$(id -un)" ssh_key=file:ssh/user_key \
    "host_key=$(cut -d' ' -f1,2 ssh/host_key.pub)" stable_for_ms=0 timeout_ms=5000 "$@"
}
listens() { (($(grep -c listening sshd.log) == $1)); }
gateway_has() { (($(find taken -type f | wc -l) == $1)); } # so many copies
