#!/usr/bin/env bash
# build.sh BUILD OUT: makes the Debian package of this build folder in the folder OUT, and prints its path.
set -euo pipefail
umask 022
here=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
build=$(realpath "$1") out=$(realpath -m "$2")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/debian/settled docs=$work/debian/settled/usr/share/doc/settled

# The time of the commit makes each package newer than the one before.
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git -c safe.directory='*' -C "$here" log -1 --format=%ct 2>/dev/null || date +%s)}
read -r _ version _ _ _ commit < <("$build/bin/settled" --version | tr -d ,)
version=$version+$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d%H%M%S).${commit//-/.}
maintainer="${DEBFULLNAME:-settled maintainers} <${DEBEMAIL:-settled@example.org}>"

DESTDIR=$root cmake --install "$build" --prefix /usr >&2
programs=("$root"/usr/bin/{settled,settlectl,settled-sandbox})
strip --remove-section=.comment --remove-section=.note "${programs[@]}"
strip --strip-unneeded "$root"/usr/lib/settled/*
mkdir -p "$root/etc/settled" "$root/DEBIAN" "$root/lib"
mv "$root/usr/lib/systemd" "$root/lib" # where Debian 12 has its units
cat >"$docs/changelog" <<TEXT
settled ($version) bookworm; urgency=medium

  * CHANGELOG.md says what has changed, and how to upgrade.

 -- $maintainer  $(date -u -R -d "@$SOURCE_DATE_EPOCH")
TEXT
gzip -9n "$docs/changelog" "$root"/usr/share/man/man1/*

cd "$work"
touch debian/control
libraries=$(dpkg-shlibdeps -O "${programs[@]}" | sed 's/^shlibs:Depends=//')
cat >"$root/DEBIAN/control" <<TEXT
Package: settled
Version: $version
Architecture: $(dpkg --print-architecture)
Maintainer: $maintainer
Installed-Size: $(du -sk "$root" | cut -f 1)
Depends: $libraries, adduser, ca-certificates, postgresql-15 | postgresql, tzdata
Section: net
Priority: optional
Description: settlement runtime with a double-entry ledger
 It sends payments between banks, mobile wallets and the houses of a Mojaloop
 scheme, and settles each of them once, whatever crashes. All data is in
 PostgreSQL: a server of yours, or a private one.
 .
 The package has the service, its web console, the command line settlectl and
 a sandbox bank.
TEXT
install -m 755 "$here"/{postinst,prerm,postrm} "$root/DEBIAN"
(cd "$root" && find lib usr -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums)

mkdir -p "$out"
rm -f "$out"/settled_*.deb
dpkg-deb --root-owner-group --build "$root" "$out" >&2
ls "$out"/settled_*.deb
