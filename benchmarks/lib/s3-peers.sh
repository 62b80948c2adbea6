# shellcheck shell=bash
# Starts other S3 servers on loopback, for benchmarks/files. Neither sends telemetry or looks for updates.

PEER_KEY=benchkey PEER_SECRET=benchsecret
# By system: the URLs of its S3 ports, separated by commas.
declare -A ENDPOINTS

start_server() { # system, command
  (cd "$WORK/$1" && exec "${@:2}") >> "$WORK/$1.log" 2>&1 &
  PEER_PIDS="$PEER_PIDS $!"
}

# Three copies, without sync. The first process also has the master, the filer and the S3 gateway.
start_seaweedfs() {
  local i
  claim_port SeaweedFS 19615
  mkdir -p "$WORK"/SeaweedFS/{m,v1,v2,v3}
  printf '{"identities":[{"name":"b","credentials":[{"accessKey":"%s","secretKey":"%s"}],"actions":["Admin"]}]}' \
    "$PEER_KEY" "$PEER_SECRET" > "$WORK/SeaweedFS/s3.json"
  start_server SeaweedFS weed server -ip=127.0.0.1 -master.port=19610 -master.port.grpc=19620 -master.dir=m -master.peers=none \
    -master.telemetry=false -master.defaultReplication=002 -master.volumeSizeLimitMB=1024 \
    -volume.port=19611 -volume.port.grpc=19621 -dir=v1 -volume.max=400 -filer -filer.port=19614 -filer.port.grpc=19624 \
    -s3 -s3.port=19615 -s3.port.grpc=19625 -s3.port.iceberg=0 -s3.config=s3.json
  for i in 2 3; do
    start_server SeaweedFS weed volume -ip=127.0.0.1 "-port=1961$i" "-port.grpc=1962$i" "-dir=v$i" -max=400 -master=127.0.0.1:19610.19620
  done
  await_peer SeaweedFS
}

# One process that stores 1.5 times the bytes. In a container, MinIO refuses a cluster on loopback.
start_minio() {
  claim_port MinIO 19601
  mkdir -p "$WORK"/MinIO/d{1,2,3}
  start_server MinIO env "MINIO_ROOT_USER=$PEER_KEY" "MINIO_ROOT_PASSWORD=$PEER_SECRET" MINIO_CI_CD=1 MINIO_UPDATE=off \
    MINIO_BROWSER=off minio server --quiet --certs-dir certs --address 127.0.0.1:19601 d1 d2 d3
  await_peer MinIO
}

# Otherwise the load could go to another program.
claim_port() { # system, port
  if (: <> "/dev/tcp/127.0.0.1/$2") 2> /dev/null; then refuse "port $2 is in use: must be free for $1"; fi
  ENDPOINTS[$1]=http://127.0.0.1:$2
}

s3_curl() { # key id:secret, method, URL, further options of curl
  curl -sf --noproxy '*' --max-time 30 --aws-sigv4 aws:amz:us-east-1:s3 --user "$1" \
    -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' -H 'Content-Type: application/octet-stream' -X "$2" "${@:3}"
}

await_peer() { # system
  local deadline=$((SECONDS + 90))
  while ((SECONDS < deadline)); do
    s3_curl "$PEER_KEY:$PEER_SECRET" PUT "${ENDPOINTS[$1]}/flotilla-bench" -d '' || true
    s3_curl "$PEER_KEY:$PEER_SECRET" PUT "${ENDPOINTS[$1]}/flotilla-bench/ready" -d ready && return
    sleep 0.5
  done
  say "$1 did not become ready:"
  tail -n 10 "$WORK/$1.log" >&2
  exit 1
}
