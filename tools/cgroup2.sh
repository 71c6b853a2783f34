#!/usr/bin/env bash
# Runs a command as root on a Linux with cgroups of version 2, independent of the host's version.
#
# usage: tools/cgroup2.sh COMMAND [ARGUMENT...]      the exit status is the command's
#
# A second Linux runs as an ordinary program (User-mode Linux) and needs no root. It has one
# processor, no network and all files of the host. Its changes to files are lost when it ends. Its
# memory, at most 2 GB, is a file in TMPDIR or else in /dev/shm.
set -euo pipefail

seconds_max=900

# The first process of the second Linux. `shared` is a folder that host and guest can use.
# shellcheck disable=SC2317  # It is called in the second Linux.
boot() { # SHARED FOLDER COMMAND...
  export PATH=/usr/sbin:/usr/bin:/sbin:/bin TERM=dumb
  mount -t proc proc /proc
  local module
  for module in fs/overlayfs/overlay drivers/net/veth net/sched/{sch_ingress,sch_htb,sch_fq_codel,cls_u32,act_mirred}; do
    insmod "/usr/lib/uml/modules/$(uname -r)/kernel/$module.ko"
  done
  mount /dev/ubda /mnt
  mkdir /mnt/{changes,work,root,tmp}
  mount -t overlay -o lowerdir=/,upperdir=/mnt/changes,workdir=/mnt/work overlay /mnt/root
  chmod 1777 /mnt/tmp # All users can write to a temporary folder.
  mount --bind /mnt/tmp /mnt/root/media
  export TMPDIR=/media # An overlay cannot be the upper folder of another one.
  cd /mnt/root
  pivot_root . .
  umount -l .

  mount -t proc proc /proc
  mount -t sysfs sysfs /sys
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  mount -t devtmpfs devtmpfs /dev
  mkdir /dev/pts /dev/shm
  mount -t devpts devpts /dev/pts
  mount -t tmpfs tmpfs /dev/shm
  mount -t tmpfs tmpfs /run
  mount -t hostfs -o "$1" hostfs "$1"

  exec &>/dev/tty1
  stty -opost <&1
  cd "$2"
  local status=0
  "${@:3}" || status=$?
  echo "$status" >"$1/status"
  echo o >/proc/sysrq-trigger # Power off.
  sleep infinity
}

[[ $# -gt 0 ]] || { echo "usage: tools/cgroup2.sh COMMAND [ARGUMENT...]" >&2; exit 2; }

shared=$(mktemp -d)
trap 'rm -rf "$shared"' EXIT
{
  echo '#!/bin/bash -e'
  declare -f boot
  printf '%q ' boot "$shared" "$PWD" "$@"
} >"$shared/init"
chmod +x "$shared/init"
truncate -s 10G "$shared/disk"
/sbin/mkfs.ext4 -q "$shared/disk"
preload=
if grep -qw amx_tile /proc/cpuinfo; then
  preload=$shared/registers.so
  g++ -O2 -shared -fPIC -Wl,-z,now,--as-needed -o "$preload" "$(dirname "$0")/cgroup2_registers.cpp"
fi

: >"$shared/output" # Here already, as `tail` can be faster than the second Linux.
# The second Linux switches between host processes at each system call, which is faster on a single processor.
# Field 39 of this file is the processor on which the script runs.
read -ra stat </proc/self/stat
# The kernel's messages are printed only if it fails.
LD_PRELOAD=$preload taskset --cpu-list "${stat[38]}" linux.uml mem=2G root=/dev/root rootfstype=hostfs rootflags=/ ro ubda="$shared/disk" \
  init="$shared/init" uml_dir="$shared" con=null con0=null,fd:2 con1=null,fd:1 loglevel=1 \
  </dev/null >"$shared/output" 2>"$shared/log" &
second=$! # It is the leader of a process group.
trap '{ kill -KILL "$second" "-$second" || true; rm -rf "$shared"; } 2>/dev/null' EXIT
timeout --foreground "$seconds_max" tail --follow --lines=+1 --pid="$second" "$shared/output" || true

if [[ ! -s $shared/status ]]; then
  cat "$shared/log" >&2
  echo "cgroup2: the second Linux failed or took longer than $seconds_max s" >&2
  exit 1
fi
exit "$(cat "$shared/status")"
