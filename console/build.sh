#!/usr/bin/env bash
# Builds the console and the API pages into the folder $1. `./dev pages` calls it where the packages are installed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
out=$1
mkdir -p "$out"
node_modules/.bin/esbuild src/main.tsx src/worker.ts src/main.css --bundle --minify --format=esm --target=es2022 \
  --jsx=automatic --jsx-import-source=preact --loader:.woff2=copy --asset-names='[name]' --outdir="$out" \
  --log-level=warning
gzip -9fkn "$out"/{main.js,worker.js,main.css}
cp console.html api/*.{html,js} redoc.standalone.js node_modules/swagger-ui-dist/swagger-ui{.css,-bundle.js} "$out"
