#!/bin/bash
# Boots the real systemd with this machine's /usr and an empty root, runs a script in it, and powers it off. The current folder is /root there.
# usage: systemd.sh SCRIPT. The exit status is the script's.
set -euo pipefail

root="$SANDBOX/machine"
mkdir -p "$root"/{usr,opt,etc/systemd/system,local/bin}
ln -s /opt/java/bin/java "$root/local/bin/java"
cp /etc/{os-release,login.defs} "$root/etc"
# Otherwise this is a first boot, which enables the services that wait for a network.
systemd-id128 new >"$root/etc/machine-id"
for folder in bin sbin lib lib64; do
  ln -s "usr/$folder" "$root/$folder"
done
cat >"$root/etc/systemd/system/trial.service" <<UNIT
[Unit]
SuccessAction=exit
FailureAction=exit
[Service]
Type=oneshot
WorkingDirectory=/root
ExecStart=bash -ec "$1 >script.out 2>&1"
UNIT

# systemd arranges the processes below its own cgroup, so it gets a new one.
mapfile -t cgroups < <(awk -v name="flotilla-${SANDBOX//[^a-z0-9]/}" '$3 == "cgroup2" || $4 ~ /name=systemd/ { print $2 "/" name }' /proc/mounts)
mkdir "${cgroups[@]}"
trap 'find "${cgroups[@]}" -depth -type d -delete' EXIT
(
  for cgroup in "${cgroups[@]}"; do
    echo 0 >"$cgroup/cgroup.procs"
  done
  exec timeout 600 systemd-nspawn --quiet --register=no --keep-unit --private-network --console=read-only --directory="$root" --bind-ro=/usr \
    --bind="$root/local:/usr/local" --bind-ro="$JAVA_HOME:/opt/java" --bind="$PWD:/root" --boot -- systemd.firstboot=off --unit=trial.service
) >"$SANDBOX/logs/systemd" 2>&1 || status=$?
cat script.out
exit "${status:-0}"
