# shellcheck shell=bash
# Starts the API server of Kubernetes.

# Sets API_TOKEN, which has all rights.
prepare_api_server() {
  API_TOKEN=$(openssl rand -hex 16)
  echo "$API_TOKEN,admin,1,system:masters" > "$WORK/tokens.csv"
  quietly openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost -keyout "$WORK/api.key" \
    -out "$WORK/api.pem"
}

# Sets API_URL and API_PID, and waits until the server answers.
start_api_server() { # etcd's URLs, port
  API_URL=https://localhost:$2
  kube-apiserver --etcd-servers="$1" --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port="$2" \
    --endpoint-reconciler-type=none --tls-cert-file="$WORK/api.pem" --tls-private-key-file="$WORK/api.key" \
    --service-account-key-file="$WORK/api.key" --service-account-signing-key-file="$WORK/api.key" --service-account-issuer=benchmark \
    --service-cluster-ip-range=10.0.0.0/24 --token-auth-file="$WORK/tokens.csv" --authorization-mode=RBAC > "$WORK/api.log" 2>&1 &
  API_PID=$! PEER_PIDS="$PEER_PIDS $!"
  await_api /api/v1/namespaces/default
}

ask_api() { curl -sf --cacert "$WORK/api.pem" -H "Authorization: Bearer $API_TOKEN" "${@:2}" "$API_URL$1"; } # path, options of curl

await_api() { # path
  local ends=$((SECONDS + 300))
  until ask_api "$1" -o /dev/null; do
    { ((SECONDS < ends)) && kill -0 "$API_PID"; } || fail "$(tail -n 10 "$WORK/api.log")"
    sleep 0.2
  done
}
