#!/usr/bin/env bash
# packaging.sh [NAME…]: tries each way to install settled. `./dev install-check` calls it, as root.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
source=$PWD cache=$PWD/build/install-check
work=$(mktemp -d -t settled-packaging-XXXXXX)
chmod 755 "$work"
mkdir -p "$cache"
trap 'rm -rf --one-file-system "$work"' EXIT

# As a new user does it: start settled, run the demo, open the console. Only bash is needed for it.
# shellcheck disable=SC2016
demo='set -e
settled --http-port 0 >settled.log 2>&1 &
trap "kill $!; wait" EXIT
settlectl demo >demo.log 2>&1 || { tail -n 20 demo.log settled.log; exit 1; }
tail -n 4 demo.log
grep -qx "The books are right." demo.log
settlectl server ready
for page in /console /manual/ /api/docs /api/redoc /console/assets/main.js; do
  exec 3<>/dev/tcp/127.0.0.1/$(sed -n "s|^The console: .*:\([0-9]*\)/console|\1|p" demo.log)
  printf "GET $page HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n" >&3
  head -n 1 <&3 | grep -q " 200 "
done'

# Debian 12 with apt and nothing else, from this machine's mirror.
bare_debian() {
  [[ -e $cache/bookworm.tar ]] || {
    # shellcheck disable=SC2016
    apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) main' 'Origin: Debian' 'Created-By: Packages' | sort -u |
      mmdebstrap --quiet --mode=root --variant=apt --include=ca-certificates --format=tar \
        --aptopt='APT::Install-Recommends "false"' bookworm "$cache/new.tar" - >&2
    mv "$cache/new.tar" "$cache/bookworm.tar"
  }
  echo "$cache/bookworm.tar"
}

# With mounts and processes of its own, which end with the command.
in_debian() { # command for bash
  # shellcheck disable=SC2016
  unshare --mount --pid --fork sh -c 'mount -t proc proc "$0/proc" && mount -t tmpfs shm "$0/dev/shm" &&
    exec chroot "$0" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive bash -ec "$1"' "$work/debian" "$1"
}

check_rules() {
  local package
  package=$(./dev package)
  lintian --suppress-tags no-copyright-file --fail-on error "$package"
  dpkg-deb -x "$package" "$work/files"
  cp "$work"/files/lib/systemd/system/* "$work"
  sed -i "s|=/usr/bin/settle|=$work/files/usr/bin/settle|" "$work"/*.service
  systemd-analyze verify --recursive-errors=no --man=no "$work"/*.{service,timer}
  systemd-analyze security --offline=true --threshold=24 "$work/settled.service" | tail -n 1
}

check_package() {
  local package root=$work/debian began
  package=$(./dev package)
  mkdir "$root"
  tar -xf "$(bare_debian)" -C "$root"
  cp "$package" "$root/first.deb"
  cp /etc/resolv.conf /etc/hosts "$root/etc"
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d" # no package starts a server
  echo "$demo" >"$root/demo.sh"
  in_debian 'apt-get update -qq && apt-get install -y -qq /first.deb >/apt.log 2>&1 || { tail /apt.log; false; }
    ! command -v cc g++ cmake git'
  began=$SECONDS
  in_debian 'useradd -m ama && runuser -u ama -- bash -c "cd ~ama && bash /demo.sh"'
  echo "From the installation to right books and a console: $((SECONDS - began)) s"

  # The service's own installation, through an upgrade, a removal and a purge.
  in_debian 'cd /root && settled init --person awa --person kofi --host 127.0.0.1 --http-port 0 --replication accept_loss &&
    mv backup-key.asc /media && settlectl server backup-key confirm /media/backup-key.asc'
  dpkg-deb -R "$package" "$work/next"
  sed -i 's/^Version: .*/&+next/' "$work/next/DEBIAN/control"
  dpkg-deb -Znone --build "$work/next" "$root/next.deb" >/dev/null
  # shellcheck disable=SC2016
  local people='runuser -u settled -- settled --config /etc/settled/settled.toml >/service.log 2>&1 &
    until [ -e /var/lib/settled/endpoint.json ]; do kill -0 $!; sleep 0.2; done
    settlectl --api-key @/root/awa.key client list | grep kofi
    kill "$(cat /var/lib/settled/settled.lock)"; wait'
  in_debian "dpkg -i /next.deb; $people"
  in_debian "dpkg -r settled; test ! -e /usr/bin/settled; dpkg -P settled; dpkg -i /next.deb; $people"
  in_debian 'runuser -u ama -- bash -c "cd ~ama && bash /demo.sh"'
}

check_clone() {
  git clone -q "file://$source" "$work/clone"
  CCACHE_BASEDIR=$work/clone "$work/clone/dev" install --prefix "$work/prefix" >/dev/null
  rm -rf "$work/clone"
  mkdir "$work/desk"
  (cd "$work/desk" && env -i PATH="$work/prefix/bin:/usr/bin:/bin" bash -c "$demo")
}

# Nothing is pulled: the images that the Dockerfile starts from are made here.
# BUILDAH_OPTIONS is for a network that needs more, such as a volume with the settings of apt.
try_dockerfile() { # more arguments for buildah bud
  local buildah=(buildah --root "$work/images" --runroot "$work/run" --storage-driver vfs) container options
  read -ra options <<<"${BUILDAH_OPTIONS:-}"
  container=$("${buildah[@]}" from scratch)
  "${buildah[@]}" add -q "$container" "$(bare_debian)" /
  "${buildah[@]}" commit -q --rm "$container" debian:bookworm-slim
  if command -v micromamba >/dev/null; then
    container=$("${buildah[@]}" from scratch)
    "${buildah[@]}" copy -q "$container" "$(realpath "$(command -v micromamba)")" /bin/micromamba
    "${buildah[@]}" commit -q --rm "$container" mambaorg/micromamba:2
  fi
  "${buildah[@]}" bud --isolation chroot --pull-never --format docker "${options[@]}" "$@" -t settled . >"$cache/image.log" 2>&1 || {
    tail -n 30 "$cache/image.log"
    return 1
  }
  "${buildah[@]}" inspect --type image --format '{{.Docker.Config.Healthcheck.Test}}' settled | grep 'settlectl server ready'
  container=$("${buildah[@]}" from --pull-never settled)
  "${buildah[@]}" run --isolation chroot --env SETTLED_SERVER_HTTP_HOST=127.0.0.1 "$container" -- \
    bash -ec "id; ((EUID != 0)); settled --version; test ! -e /usr/bin/cc; cd /tmp; $demo"
}

check_image() {
  ./dev package >/dev/null
  try_dockerfile --build-context package=build/package
}

# It compiles the product once more, so it runs only if it is named.
check_stages() {
  command -v micromamba >/dev/null || {
    echo "The check stages needs micromamba on your PATH." >&2
    return 69
  }
  try_dockerfile
}

check_compose() {
  command -v docker-compose >/dev/null || {
    echo "Skipped: there is no docker-compose, and no micromamba to fetch it."
    return
  }
  docker-compose --profile monitoring config --services | sort | xargs | grep -x 'grafana postgres prometheus settled'
}

(($#)) || set -- rules package clone image compose
for name in "$@"; do
  declare -F "check_$name" >/dev/null || {
    echo "install-check takes some of: rules package clone image compose stages. Not $name" >&2
    exit 64
  }
  echo "== $name"
  "check_$name"
done
echo "install-check: passed: $*"
