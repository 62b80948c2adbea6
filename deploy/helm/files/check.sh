#!/bin/bash
# Runs before an installation, an upgrade or a rollback, which it refuses by failing. The arguments are the settings for the nodes.
# If the image is wrong, it does not even start. So no node ever gets that image.
set -eu

refuse() {
  echo "$1" >&2
  [ -n "${IS_NEW:-}" ] || echo "Helm leaves a refused rollback pending. To end that, roll back to the deployed revision of 'helm history'." >&2
  exit 1
}

# The image of a rollback has worked before, and may not have these commands.
if [ -n "${IS_NEW:-}" ]; then
  [ -z "$TLS_SECRET" ] || [ -s /etc/flotilla/ca.crt ] || refuse "tls.secret: the secret $TLS_SECRET must exist, and have the key ca.crt"
  [ ! -d /etc/flotilla-clients ] || [ -s /etc/flotilla-clients/ca.crt ] || refuse "tls.clientCaSecret: must exist, and have the key ca.crt"
  [ ! -d /etc/flotilla-sasl ] || [ -s /etc/flotilla-sasl/users ] || refuse "zookeeper.saslSecret: must exist, and have the key users"
  [ "$USES_ZONES" = false ] || [ -n "$ZONE" ] || refuse "zones: Kubernetes does not give pods the label topology.kubernetes.io/zone"
  # With an older image, the pods would stop without waiting for their turn.
  flotilla nodes --help | grep -w prepare-stop >/dev/null || refuse "image: must be Flotilla 1.5.0 or later"
  flotilla node --check --insecure --id check -Dflotilla.cluster.initial-nodes=check=127.0.0.1:7355 "$@" || refuse "settings: see the line above"
fi

# A rollback does not know the current number of pods. But each running one has a DNS name.
for ((number = 0; ; number++)); do
  pod="$NAME-$number"
  ((number < CURRENT_REPLICAS)) || getent hosts "$pod.$DOMAIN" >/dev/null || break
  node=(--endpoint "https://$pod.$DOMAIN:8080" --cacert /etc/flotilla/ca.crt)
  if ((number >= REPLICAS)); then
    flotilla nodes is-removed "${node[@]}" ||
      refuse "replicas: first run 'flotilla nodes drain $pod' and 'flotilla nodes remove $pod'. If it is no member, add --no-hooks."
  elif [ -n "${IS_NEW:-}" ]; then
    # Only the status 3 is a no. A node that cannot be asked does not hold up its repair.
    flotilla nodes ready "${node[@]}" || [ $? != 3 ] ||
      refuse "If this upgrade corrects the cause, repeat it with --no-hooks, and then run update-pods."
  fi
done
