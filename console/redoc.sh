#!/usr/bin/env bash
# Fetches the one file of redoc that we need. Installed with its dependencies, it would bring many further packages.
set -euo pipefail
version=3.0.1
sha512=KDfoKaYW19LCl4YStgBnwlaNjYEFfs5zCNt1s1WZ2YM5u8d26Yuzd2l43fZO851ZsgIMe/D640fDJkD8eaRQKQ==
npm pack "redoc@$version" --silent >/dev/null
found=$(openssl dgst -sha512 -binary "redoc-$version.tgz" | base64 -w 0)
[[ $found == "$sha512" ]] || {
  echo "redoc-$version.tgz has another digest: $found" >&2
  exit 1
}
tar -xzf "redoc-$version.tgz" --strip-components=2 package/bundles/redoc.standalone.js
rm "redoc-$version.tgz"
