# shellcheck shell=sh
# For the scripts that put Prism between a connector and its peer.
: "${folder:?where they work}" "${source:?their own folder}"
# shellcheck source=tests/peers/missing.sh
. "$source/../missing.sh"
command -v node >/dev/null || missing node
mkdir -p "$folder"
cd "$folder" || exit

children=
trap 'kill $children 2>/dev/null || true' EXIT
# start LOG PATTERN COMMAND...: waits until the command has printed the pattern.
start() {
  log=$1 pattern=$2
  shift 2
  : >"$log"
  "$@" >"$log" 2>&1 &
  child=$!
  children="$children $child"
  until grep -q "$pattern" "$log"; do
    kill -0 $child 2>/dev/null || {
      cat "$log"
      exit 1
    }
    sleep 0.1
  done
}

# start_prism DOCUMENT PEER [FLAG]: Prism listens at $address.
start_prism() {
  cp "$source/../package.json" .
  prism=node_modules/@stoplight/prism-cli/dist/index.js
  cmp -s package.json installed || npm install --ignore-scripts --no-audit --no-fund --silent || missing "Prism, from npm"
  cp package.json installed
  port=$(node -e 'const s = require("net").createServer().listen(0, () => { console.log(s.address().port); s.close(); })')
  start prism.log 'is listening' node $prism proxy "$@" --host 127.0.0.1 --port "$port"
  # shellcheck disable=SC2034 # for the caller
  address=http://127.0.0.1:$port
}
