#!/usr/bin/env bash
# Builds the Containerfile, and runs `./dev run` and `./dev test` in a container of it that has no
# privileges, no network and Docker's default seccomp profile. It needs root and micromamba, and no image
# registry: the base image is made with debootstrap, and the script starts its own Docker engine.
#
# usage: tools/container.sh [COMMAND...]     with a command: runs only that in the container
#
#   RELEASE         the base image: bookworm or trixie. Default: this computer's, or else trixie
#   CONTAINER_DIR   keeps the images. Default: build-container. Nothing is mounted in it
#   RUN_FLAGS       more flags for `docker run`, such as `--user 1000`
#
# If the release is this computer's, a container of root shares the compiler's cache with it.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=tools/debian_tree.sh
source tools/debian_tree.sh

folder=$(realpath -m "${CONTAINER_DIR:-build-container}")
release=${RELEASE:-$(own_release | grep -x bookworm || echo trixie)}
[[ $release =~ ^(bookworm|trixie)$ ]] || die "RELEASE: '$release': expected bookworm or trixie"
cgroup=meseta-container-$(cksum <<<"$folder" | cut -d ' ' -f 1)
base=meseta-base:$release
micromamba=$(command -v micromamba) || die "needs micromamba in PATH, with which the Containerfile gets GCC and CMake"

# An engine without a bridge removes the bridge of any other engine in its network, so it gets a
# network of its own. It must not find that engine's files and containerd either.
start_engine() {
  local own deadline=$((SECONDS + 120))
  for own in /run/docker /run/containerd; do
    mkdir -p "$own"
    mount -t tmpfs tmpfs "$own"
  done
  export DOCKER_HOST=unix:///run/docker/socket DOCKER_CONFIG=/run/docker/client DOCKER_BUILDKIT=0
  unset DOCKER_CONTEXT DOCKER_TLS_VERIFY
  echo '{}' >/run/docker/daemon.json
  setsid unshare --net dockerd --config-file /run/docker/daemon.json --host "$DOCKER_HOST" \
    --data-root "$folder/data" --exec-root /run/docker --pidfile /run/docker/pid --bridge=none \
    --iptables=false --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent "/$cgroup" \
    --shutdown-timeout 2 &>"$folder/engine.log" &
  engine=$!
  trap 'kill "$engine" && wait "$engine"' EXIT
  until docker version &>/dev/null; do
    if [[ $SECONDS -ge $deadline ]] || ! kill -0 "$engine" 2>/dev/null; then
      die "dockerd did not start: $(tail -n 5 "$folder/engine.log")"
    fi
    sleep 0.5
  done
}

build_image() {
  if ! docker image inspect "$base" &>/dev/null; then
    make_tree "$release" "$folder/$release"
    # A proxy that this computer uses may need the certificates that its administrator has added.
    if [[ -d /usr/local/share/ca-certificates ]]; then cp -rL /usr/local/share/ca-certificates "$folder/$release/usr/local/share/"; fi
    tar -C "$folder/$release" -c . | docker import - "$base" >&2
    rm -rf --one-file-system "${folder:?}/$release"
  fi
  if ! docker image inspect meseta-micromamba &>/dev/null; then
    tar -C "${micromamba%/*}" --dereference --transform 's,^,bin/,' -c micromamba | docker import - meseta-micromamba >&2
  fi
  # The build needs apt and conda-forge. `--network host` is the network in this file, which its first use makes.
  docker run --rm --network host "$base" true
  mount --bind /proc/self/ns/net /run/docker/netns/default

  local flags=() proxy
  while read -r proxy; do flags+=(--build-arg "$proxy"); done < <(proxy_variables)
  # At the same path as here, as the compiler's cache has some paths in its keys.
  docker build --file Containerfile --tag meseta --network host --force-rm "${flags[@]}" \
    --build-arg "BASE=$base" --build-arg MICROMAMBA=meseta-micromamba --build-arg "FOLDER=$PWD" . >&2
  docker container prune --force >/dev/null
  docker image prune --force >/dev/null
}

in_container() { # COMMAND...
  local flags cache
  read -ra flags <<<"${RUN_FLAGS:-}"
  # Even a cache that is only read must be writable, which it is not for another user.
  if [[ $release == "$(own_release)" && ${RUN_FLAGS:-} != *--user* ]] && cache=$(ccache --get-config cache_dir 2>/dev/null); then
    mkdir -p "$cache"
    flags+=(--volume "$(realpath "$cache"):/ccache" --env CCACHE_DIR=/ccache --env CCACHE_READONLY)
  fi
  docker run --rm --network none --env CI --env JOBS --env RC_PARAMS "${flags[@]}" meseta "$@"
}

# Only the first process of the namespaces has this pid.
if [[ $$ -eq 1 && -n ${IN_OWN_NAMESPACES:-} ]]; then
  start_engine
  build_image
  in_container "$@"
  exit
fi

need_root
tools/packages.sh docker.io
mkdir -p "$folder"
exec {lock}>"$folder/lock"
flock --nonblock "$lock" || die "$folder is in use; CONTAINER_DIR names another folder"
trap 'find /sys/fs/cgroup/{,*/}"$cgroup" -depth -type d -delete 2>/dev/null || true' EXIT
if [[ $# -eq 0 ]]; then set -- sh -ec './dev run; ./dev test'; fi
IN_OWN_NAMESPACES=1 "${own_namespaces[@]}" tools/container.sh "$@"
