# shellcheck shell=bash
# Starts the servers of etcd and ZooKeeper, and the programs in the folder clients.

# Like a Flotilla node, ZooKeeper has 512 MiB from the start and huge pages. It gets the serial collector, which is the cheapest.
SERVER_OPTIONS=(-Xms512m -Xmx512m -XX:NewRatio=1 -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:+UseTransparentHugePages)

# Sets PEER_JAVA to the command that starts Java with the libraries of jetcd and ZooKeeper.
prepare_peer_java() {
  JAVA=$(find_java)
  fetch_libraries clients "$WORK/classpath"
  PEER_JAVA=("$JAVA" -cp "$(cat "$WORK/classpath")" -XX:-UsePerfData "-Djava.io.tmpdir=$WORK" -Dorg.slf4j.simpleLogger.defaultLogLevel=error)
}

run_program() { "${PEER_JAVA[@]}" "@$ROOT/cli/jvm/bench.options" "$ROOT/benchmarks/lib/clients/$1.java" "${@:2}"; } # name, arguments

etcd_version() { etcd --version | sed -n 's/^etcd Version: /etcd /p'; }

# A script whose servers have their own hosts defines these two functions again.
server_address() { echo 127.0.0.1; } # the server's number

exec_server() { exec "${@:2}"; } # the server's number, command

start_zookeeper() {
  local i
  for i in 1 2 3; do
    mkdir "$WORK/zookeeper$i"
    echo "$i" > "$WORK/zookeeper$i/myid"
    # The data folder is relative, because ZooKeeper reads this file as Latin-1.
    printf '%s\n' tickTime=2000 initLimit=10 syncLimit=5 admin.enableServer=false "dataDir=./zookeeper$i" "clientPort=2751$i" \
      "clientPortAddress=$(server_address "$i")" maxClientCnxns=0 "server.1=$(server_address 1):27521:27531" \
      "server.2=$(server_address 2):27522:27532" "server.3=$(server_address 3):27523:27533" > "$WORK/zookeeper$i.cfg"
    start_zookeeper_server "$i"
  done
}

start_zookeeper_server() { # its number
  (cd "$WORK" && exec_server "$1" "${PEER_JAVA[@]}" "${SERVER_OPTIONS[@]}" org.apache.zookeeper.server.quorum.QuorumPeerMain \
    "./zookeeper$1.cfg") > "$WORK/zookeeper$1.log" 2>&1 &
  PEER_PIDS="$PEER_PIDS $!"
  echo $! > "$WORK/zookeeper$1.pid"
}

# etcd keeps every version of a key. With its default quota of 2 GB, it would refuse writes during a long run on a fast machine.
start_etcd_server() { # its number
  local url
  url=http://$(server_address "$1")
  exec_server "$1" etcd --name "e$1" --data-dir "$WORK/etcd$1" --log-level error --initial-cluster-state new \
    --initial-cluster "e1=http://$(server_address 1):27481,e2=http://$(server_address 2):27482,e3=http://$(server_address 3):27483" \
    --listen-client-urls "$url:2747$1" --advertise-client-urls "$url:2747$1" \
    --listen-peer-urls "$url:2748$1" --initial-advertise-peer-urls "$url:2748$1" \
    --quota-backend-bytes 64000000000 > "$WORK/etcd$1.log" 2>&1 &
  PEER_PIDS="$PEER_PIDS $!"
  echo $! > "$WORK/etcd$1.pid"
}

start_etcd() {
  local i
  for i in 1 2 3; do
    install -d -m 700 "$WORK/etcd$i"
    start_etcd_server "$i"
  done
  for _ in $(seq 100); do
    etcd_leader_url > /dev/null && return
    sleep 0.2
  done
  say "etcd did not become ready:"
  tail -n 10 "$WORK"/etcd[123].log >&2
  exit 1
}

etcd_leader_url() {
  local i answer
  for i in 1 2 3; do
    answer=$(curl -sf --max-time 2 -X POST "http://127.0.0.1:2747$i/v3/maintenance/status" -d '{}') || continue
    if [ "$(echo "$answer" | json_field member_id)" = "$(echo "$answer" | json_field leader)" ]; then
      echo "http://127.0.0.1:2747$i"
      return
    fi
  done
  return 1
}

# The programs are compiled once, and get only the quick compiler. Otherwise they would take CPU time from each measurement.
prepare_clients() { # classes
  local sources=("${@/#/$ROOT/benchmarks/lib/clients/}")
  prepare_peer_java
  quietly "${JAVA%java}javac" -proc:none -cp "$(cat "$WORK/classpath")" -sourcepath "$ROOT/benchmarks/lib/clients" -d "$WORK/classes" \
    "${sources[@]/%/.java}"
}

client() { (exec_client "$@"); } # class, arguments

exec_client() { # class, arguments
  exec "${PEER_JAVA[@]}" -cp "$WORK/classes:$(cat "$WORK/classpath")" "@$ROOT/cli/jvm/cli.options" -Xmn32m --sun-misc-unsafe-memory-access=allow "$@"
}

# Prints leader or follower, or nothing if the server does not serve.
zookeeper_mode() { (exec 3<> "/dev/tcp/127.0.0.1/2751$1" && printf srvr >&3 && sed -n 's/^Mode: //p' <&3) 2> /dev/null || true; } # its number

zookeeper_leader() { for i in {1..3}; do [ "$(zookeeper_mode "$i")" != leader ] || echo "$i"; done; }

await_zookeeper() {
  local i
  for i in {1..3}; do
    for _ in $(seq 300); do
      [ -z "$(zookeeper_mode "$i")" ] || continue 2
      sleep 0.2
    done
    fail "server $i of ZooKeeper does not serve"
  done
}
