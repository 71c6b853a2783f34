# shellcheck shell=bash
# Makes a minimal Debian in a folder, from the source of packages that this computer's apt uses.
# It is read by other scripts. MIRROR names another source.

say() { echo "$(basename "$0" .sh): $*" >&2; }
die() {
  say "$*"
  exit 2
}

# What a command mounts or starts after these words ends with the command.
own_namespaces=(unshare --mount --pid --fork --kill-child --mount-proc)

need_root() {
  [[ $EUID -eq 0 ]] || die "needs root, to make a Debian in a folder"
  "${own_namespaces[@]}" true || die "needs the right to make namespaces, which a container lacks"
}

own_release() { sed -n 's/^VERSION_CODENAME=//p' /etc/os-release; }

# Prints the proxies of apt as NAME=VALUE, one in a line.
proxy_variables() {
  local scheme name value
  for scheme in http https; do
    name=${scheme}_proxy
    value=$(apt-config dump --format %v "Acquire::$scheme::Proxy")
    value=${value:-${!name:-}}
    if [[ $value == *://* ]]; then echo "$name=$value"; fi
  done
}

# Prints nothing on another system than Debian, so that debootstrap uses its default.
debian_mirror() {
  if [[ -n ${MIRROR:-} ]]; then
    echo "$MIRROR"
  elif grep -qx ID=debian /etc/os-release; then
    # shellcheck disable=SC2016  # apt's own format, not the shell's.
    apt-get indextargets --no-release-info --format '$(RELEASE) $(REPO_URI)' |
      awk -v release="$(own_release)" '$1 == release && !found++ { print $2 }'
  fi
}

# Keeps a tree that is there. One that is not complete has another name.
make_tree() { # RELEASE FOLDER
  if [[ -d $2 ]]; then return; fi
  tools/packages.sh debootstrap debian-archive-keyring
  local proxies mirror
  mapfile -t proxies < <(proxy_variables)
  mirror=$(debian_mirror)
  say "making Debian $1 in $2"
  rm -rf --one-file-system "$2.new"
  mkdir -p "$2.new"
  "${own_namespaces[@]}" env "${proxies[@]}" \
    debootstrap --variant=minbase "$1" "$2.new" ${mirror:+"$mirror"} >"$2.log" 2>&1 ||
    die "debootstrap failed: $(tail -n 5 "$2.log")"
  rm -f "$2.new"/var/cache/apt/archives/*.deb
  echo force-unsafe-io >"$2.new/etc/dpkg/dpkg.cfg.d/quick"
  # libmesos comes with the copyright notices of its libraries.
  printf '%s\n' 'path-exclude=/usr/share/'{doc,locale}'/*' 'path-include=/usr/share/doc/*/copyright' >>"$2.new/etc/dpkg/dpkg.cfg.d/quick"
  echo 'Acquire::Languages "none";' >"$2.new/etc/apt/apt.conf.d/quick"
  # No package starts a service.
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$2.new/usr/sbin/policy-rc.d"
  mv "$2.new" "$2"
}
