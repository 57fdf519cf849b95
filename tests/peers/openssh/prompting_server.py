"""prompting_server.py PORT HOST_KEY: SFTP with empty folders, which asks for the password by keyboard-interactive alone.

OpenSSH can do that only for a real user of this machine.
"""
import socket
import sys

import paramiko


class Login(paramiko.ServerInterface):
    def get_allowed_auths(self, username):
        return "keyboard-interactive"

    def check_auth_interactive(self, username, submethods):
        return paramiko.InteractiveQuery("", "", ("Password: ", False))

    def check_auth_interactive_response(self, responses):
        return paramiko.AUTH_SUCCESSFUL if responses == ["sesame"] else paramiko.AUTH_FAILED

    def check_channel_request(self, kind, chanid):
        return paramiko.OPEN_SUCCEEDED


class Folders(paramiko.SFTPServerInterface):
    def list_folder(self, path):
        print("listed", path, flush=True)
        return []


listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
while True:
    transport = paramiko.Transport(listener.accept()[0])
    transport.add_server_key(paramiko.Ed25519Key(filename=sys.argv[2]))
    transport.set_subsystem_handler("sftp", paramiko.SFTPServer, Folders)
    transport.start_server(server=Login())
