#!/usr/bin/env bash
# sshd.sh FOLDER PORT [OPTION…]: becomes an OpenSSH server for SFTP alone, on 127.0.0.1. The user who runs it logs in with
# FOLDER/user_key, and pins FOLDER/host_key.pub. Missing keys are made.
set -euo pipefail
mkdir -p "$1"
cd "$1"
for key in host_key user_key; do [[ -e $key ]] || ssh-keygen -q -t ed25519 -N '' -C '' -f "$key"; done
((EUID != 0)) || mkdir -p /run/sshd
printf '%s\n' "ListenAddress 127.0.0.1:$2" "HostKey $PWD/host_key" "AuthorizedKeysFile $PWD/user_key.pub" 'PidFile none' \
  'UsePAM no' 'StrictModes no' 'PasswordAuthentication no' 'DisableForwarding yes' 'Subsystem sftp internal-sftp' \
  'ForceCommand internal-sftp' >sshd_config
exec /usr/sbin/sshd -D -e -f "$PWD/sshd_config" "${@:3}"
