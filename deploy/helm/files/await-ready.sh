#!/bin/bash
# Waits until the initial nodes have bootstrapped the cluster.
set -eu

for ((number = 0; number < INITIAL_NODES; number++)); do
  # cert-manager may not have issued the certificate yet.
  until [ -s /etc/flotilla/ca.crt ]; do sleep 1; done
  flotilla nodes ready --wait 3600 --endpoint "https://$NAME-$number.$DOMAIN:8080" --cacert /etc/flotilla/ca.crt
done
