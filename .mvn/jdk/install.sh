#!/bin/sh
# Downloads a JDK into ~/.jdks/faultline-SUM for ./faultline; install.ps1 does the same for faultline.cmd.
# Exits with 1, without a message, if the platform has no download.
fail() {
    printf '%s\n' "$@" >&2
    exit 1
}

platform=$(uname -s)-$(uname -m) url=${FAULTLINE_JDK_URL:-} expected=${FAULTLINE_JDK_SHA256:-}
case $(ldd --version 2>&1) in *musl*) platform=$platform-musl ;; esac
while read -r name pinned_sum pinned_url; do
    [ "$name" != "$platform" ] || url=${url:-$pinned_url} expected=${expected:-$pinned_sum}
done <"${0%/*}/downloads.txt"
case $url in '') exit 1 ;; [Oo][Ff][Ff]) fail "FAULTLINE_JDK_URL turns the JDK download off." ;; esac
expected=$(printf %s "$expected" | tr -d '[:space:]' | tr A-F a-f)
printf '%s\n' "$expected" | grep -Eqx '[0-9a-f]{64}' ||
    fail "Set FAULTLINE_JDK_SHA256 to the SHA-256 of the archive: 64 hexadecimal digits."

jdks=${HOME:-}/.jdks name=faultline-$(printf %.12s "$expected")
[ -n "${HOME:-}" ] && mkdir -p "$jdks" && work=$(mktemp -d "$jdks/.faultline-download.XXXXXX") ||
    fail "Cannot write to $jdks. Set HOME to a writable folder."
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
# Removes what a killed download left behind.
find "$jdks"/.faultline-download.* -prune -mtime +0 -exec rm -rf {} + 2>/dev/null

printf 'No JDK 25 was found. Downloading %s into %s.\n' "$(printf %s "$url" | sed 's,//[^/]*@,//,')" "$jdks/$name" >&2
if command -v curl >/dev/null; then
    curl --fail --location --progress-bar --connect-timeout 30 --speed-time 60 --output "$work/archive" --url "$url"
elif command -v wget >/dev/null; then
    wget --progress=bar:force --tries=1 --timeout=60 --output-document="$work/archive" -- "$url"
else
    fail "The download needs curl or wget. Install one of them."
fi || fail "The download failed. Try again, or set FAULTLINE_JDK_URL to a mirror."

actual=$({ sha256sum || shasum -a 256; } <"$work/archive" 2>/dev/null) || fail "The download needs sha256sum or shasum."
[ "${actual%% *}" = "$expected" ] ||
    fail "The download has the SHA-256 ${actual%% *}, but $expected was expected." \
        "Try again. If FAULTLINE_JDK_URL names another archive, set FAULTLINE_JDK_SHA256 to its published sum."

echo "Unpacking the JDK." >&2
mkdir "$work/files" && tar -xzof "$work/archive" -C "$work/files" ||
    fail "Cannot unpack the download. It must be a .tar.gz file, and $jdks needs 500 MB free."
for home in "$work"/files/* "$work"/files/*/Contents/Home "$work/files"; do
    [ ! -f "$home/release" ] || break
done
grep -Eqs '^JAVA_VERSION="(2[5-9]|[3-9][0-9])' "$home/release" && "$home/bin/javac" -version >/dev/null 2>&1 ||
    fail "The download is not a JDK 25 or newer for this computer. Check FAULTLINE_JDK_URL."

# The rename is atomic. It fails if another start was faster, whose JDK is then used.
mv "$home" "$work/$name" && sync && mv "$work/$name" "$jdks/" 2>/dev/null
[ -x "$jdks/$name/bin/javac" ] && [ -f "$jdks/$name/release" ] || fail "$jdks/$name is incomplete. Delete it, and try again."
