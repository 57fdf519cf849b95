"""Prints a port that no other test has been given. free_port in tools/harness counts in the same file."""
import os
import socket

counter = os.open(f"/tmp/settled-ports-{os.getuid()}", os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_NOFOLLOW, 0o600)
for _ in range(1000):
    os.write(counter, b"..")  # Vault also opens the port after its own
    port = 20_000 + (os.lseek(counter, 0, os.SEEK_CUR) - 1) % 12_000
    try:
        socket.socket().bind(("0.0.0.0", port))
    except OSError:
        continue
    print(port)
    break
else:
    raise SystemExit("no free port")
