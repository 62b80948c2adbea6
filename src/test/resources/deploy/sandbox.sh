#!/bin/bash
# Prepares new namespaces: empty folders of state, a bridge with DNS, and Podman. Nothing in them can reach another network.
set -euo pipefail

for folder in /run /dev/shm /var/lib; do
  mount -t tmpfs tmpfs "$folder"
done
mkdir -p /var/lib/containers /run/{broken,dns,running} "$SANDBOX"/{containers,logs}
mount --bind "$SANDBOX/containers" /var/lib/containers
printf '[containers]\ncgroups="disabled"\n[engine]\ncgroup_manager="cgroupfs"\nevents_logger="file"\n' >"$CONTAINERS_CONF"

ip link set lo up
ip link add pods type bridge
ip address add 10.244.0.1/16 dev pods
ip link set pods up
touch /run/dns/hosts
dnsmasq --conf-file=/dev/null --no-resolv --no-hosts --local=/#/ --addn-hosts=/run/dns/hosts --listen-address=10.244.0.1 --bind-interfaces \
  --user=root --pid-file=/run/dns/pid --log-facility="$SANDBOX/logs/dns"
echo 'nameserver 10.244.0.1' >/run/dns/resolv.conf
mkdir -p "$(dirname "$(readlink -m /etc/resolv.conf)")"
[ -e /etc/resolv.conf ] || touch "$(readlink -m /etc/resolv.conf)" # It may be a link into /run.
mount --bind /run/dns/resolv.conf /etc/resolv.conf
