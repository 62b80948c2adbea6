# shellcheck shell=bash
# Functions for the scripts in this folder, which source this file.

# The first of three consecutive ports. They differ from the default ports, so that the benchmarks do not disturb a cluster in use.
FLOTILLA_PORT=${FLOTILLA_PORT:-18080}
ETCD=etcd
# Like a Flotilla node, the peers' JVMs have 512 MiB from the start and huge pages. They get the serial collector, which is the cheapest.
SERVER_OPTIONS=(-Xms512m -Xmx512m -XX:NewRatio=1 -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:+UseTransparentHugePages)

flotilla() { "$ROOT/flotilla" "$@"; }

say() { echo "$@" >&2; }

refuse() { say "$1"; exit 2; }

fail() { say "$1"; exit 1; }

quietly() { "$@" > "$WORK/output" 2>&1 || fail "$(cat "$WORK/output")"; }

has() { [[ ,$1, == *,$2,* ]]; } # list, item

require() { # option, value, pattern, rule
  [[ $2 =~ ^($3)$ ]] || refuse "$1 = $2: must be $4"
}

require_list() { # option, value, pattern of an item, rule
  require "$1" "$2" "($3)(,($3))*" "a list of $4"
  [ -z "$(tr , '\n' <<< "$2" | sort | uniq -d)" ] || refuse "$1 = $2: must not name an item twice"
}

require_programs() { # what needs them, programs
  local program
  for program in "${@:2}"; do
    command -v "$program" > /dev/null || refuse "$1 needs $program, which must be on the PATH"
  done
}

script_head() { sed -n '2,/^set /s/^# \{0,1\}//p' "$0"; }

# Sets NUMBER from a script's first argument. For --help, or if the argument is not a number, prints the comment at the script's beginning.
take_number() { # default, the argument if there is one
  NUMBER=${2-$1}
  case $NUMBER in
    -h | --help) script_head; exit 0 ;;
    '' | *[!0-9]* | 0*) say "$NUMBER: must be a positive whole number"; script_head >&2; exit 2 ;;
  esac
}

# Creates the folder WORK, which is deleted when the script ends. DATA is the data folder of a cluster in it. WORK should be on a real disk, because
# fsync costs nothing in memory.
make_work_folder() {
  mkdir -p "$1"
  WORK=$(mktemp -d "$(realpath "$1")/flotilla-bench.XXXXXX")
  DATA=$WORK/flotilla
  trap cleanup EXIT
  trap 'exit 130' INT TERM
  case $(stat -f -c %T "$WORK" 2> /dev/null || echo unknown) in
    tmpfs | ramfs) say "warning: $WORK is in memory, where fsync costs nothing; choose a folder on a disk" ;;
  esac
}

# A script can define its own function with this name.
cleanup() {
  [ ! -f "$DATA/nodes.json" ] || flotilla down --data "$DATA" > /dev/null 2>&1 || true
  stop_peers
  rm -rf "$WORK"
}

# The servers of other systems that the script has started.
PEER_PIDS=""

stop_peers() { end_peers_by TERM; }

end_peers_by() { # signal
  local pid
  for pid in $PEER_PIDS; do { kill "-$1" "$pid" && wait "$pid"; } || true; done 2> /dev/null
  PEER_PIDS=""
}

# Prints the path of the Java that the launcher uses. The launcher first builds the jars if necessary.
find_java() {
  flotilla --version > /dev/null || return
  JDK_JAVA_OPTIONS=-XshowSettings:properties flotilla --version 2>&1 | sed -n 's|^ *java\.home = \(.*\)|\1/bin/java|p'
}

fetch_libraries() { # folder in benchmarks with a pom.xml, file for the class path, further options of Maven
  mvn -q -f "$ROOT/benchmarks/$1/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath \
    -Dmdep.outputFile="$2" "${@:3}" >&2
}

# Starts a cluster for the programs in store-peers, sets JAVA and CONTACT, and prints the head of their table.
start_for_programs() { # further options of "up"
  start_without_table "$@"
  print_table_head
}

start_without_table() { # further options of "up"
  fetch_libraries store-peers "$WORK/classpath"
  flotilla up --detach --nodes 3 --data "$DATA" --http-port "$FLOTILLA_PORT" "$@" > /dev/null
  JAVA=("$(readlink "/proc/$(node_field "$DATA" n1 pid)/exe")" -Dflotilla.log.level=ERROR -cp "$ROOT/cli/target/launcher/lib/*:$(cat "$WORK/classpath")")
  # shellcheck disable=SC2034 # The scripts use it.
  CONTACT=$(ask "$DATA" /v1/cluster | json_field address)
  describe_machine
}

print_table_head() {
  printf '\n| figure, median of %s | measured | beside | ratio |\n| --- | ---: | ---: | ---: |\n' "$NUMBER"
}

run_program() { # program in store-peers, its arguments
  "${JAVA[@]}" "@$ROOT/cli/jvm/bench.options" -Drounds="$NUMBER" "$ROOT/benchmarks/store-peers/$1.java" "${@:2}"
}

# Runs h2load, by default with one connection and one outstanding request. The next functions read its report.
run_h2load() { quietly h2load -D "$@"; } # seconds, further arguments

run_grpc() { # seconds, URL, method of etcd's service KV whose request is in WORK/METHOD.grpc, further options of h2load
  run_h2load "$1" -d "$WORK/$3.grpc" -H 'content-type: application/grpc' -H 'te: trailers' "${@:4}" "$2/etcdserverpb.KV/$3"
}

h2load_count() { sed -nE "s/^requests:.* ([0-9]+) $1.*/\1/p" "$WORK/output"; } # succeeded or failed

h2load_body_bytes() { sed -nE 's/^traffic:.*\(([0-9]+)\) data.*/\1/p' "$WORK/output"; }

# A script whose servers have their own hosts defines these two functions again.
server_address() { echo 127.0.0.1; } # the server's number

exec_server() { exec "${@:2}"; } # the server's number, command

start_zookeeper() { # command that starts Java with ZooKeeper's libraries
  local i
  for i in 1 2 3; do
    mkdir "$WORK/zookeeper$i"
    echo "$i" > "$WORK/zookeeper$i/myid"
    # The data folder is relative, because ZooKeeper reads this file as Latin-1.
    printf '%s\n' tickTime=2000 initLimit=10 syncLimit=5 admin.enableServer=false "dataDir=./zookeeper$i" "clientPort=2751$i" \
      "clientPortAddress=$(server_address "$i")" maxClientCnxns=0 "server.1=$(server_address 1):27521:27531" \
      "server.2=$(server_address 2):27522:27532" "server.3=$(server_address 3):27523:27533" > "$WORK/zookeeper$i.cfg"
    start_zookeeper_server "$i" "$@"
  done
}

start_zookeeper_server() { # its number, the same command
  (cd "$WORK" && exec_server "$@" "${SERVER_OPTIONS[@]}" org.apache.zookeeper.server.quorum.QuorumPeerMain "./zookeeper$1.cfg") \
    > "$WORK/zookeeper$1.log" 2>&1 &
  PEER_PIDS="$PEER_PIDS $!"
  echo $! > "$WORK/zookeeper$1.pid"
}

# etcd keeps every version of a key. With its default quota of 2 GB, it would refuse writes during a long run on a fast machine.
start_etcd_server() { # its number
  local url
  url=http://$(server_address "$1")
  exec_server "$1" "$ETCD" --name "e$1" --data-dir "$WORK/etcd$1" --log-level error --initial-cluster-state new \
    --initial-cluster "e1=http://$(server_address 1):27481,e2=http://$(server_address 2):27482,e3=http://$(server_address 3):27483" \
    --listen-client-urls "$url:2747$1" --advertise-client-urls "$url:2747$1" \
    --listen-peer-urls "$url:2748$1" --initial-advertise-peer-urls "$url:2748$1" \
    --quota-backend-bytes 8000000000 > "$WORK/etcd$1.log" 2>&1 &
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
    etcd_endpoints > /dev/null && return
    sleep 0.2
  done
  say "etcd did not become ready:"
  tail -n 10 "$WORK"/etcd[123].log >&2
  exit 1
}

etcd_endpoints() { # the leader's gateway, or all three
  local i answer
  if [ "${TARGET:-}" = any ]; then
    echo http://127.0.0.1:27471,http://127.0.0.1:27472,http://127.0.0.1:27473
    return
  fi
  for i in 1 2 3; do
    answer=$(curl -sf --max-time 2 -X POST "http://127.0.0.1:2747$i/v3/maintenance/status" -d '{}') || continue
    if [ "$(echo "$answer" | json_field member_id)" = "$(echo "$answer" | json_field leader)" ]; then
      echo "http://127.0.0.1:2747$i"
      return
    fi
  done
  return 1
}

# nodes.json has one entry for each node: {"id":"n1","pid":123,"http":"http://…", …}. The fields are in this order.
node_field() { # data folder, node id, "pid" or "http"
  tr '{' '\n' < "$1/nodes.json" | grep "\"id\":\"$2\"" | sed -E "s/.*\"$3\":\"?([^\",}]*).*/\1/"
}

node_ids() { # data folder
  grep -o '"id":"[^"]*"' "$1/nodes.json" | sed -E 's/.*:"(.*)"/\1/'
}

leader() { # data folder, group (g1)
  local id
  for id in $(node_ids "$1"); do
    curl -sf --max-time 2 "$(node_field "$1" "$id" http)/v1/groups/${2:-g1}" | grep -o '"leader":"[^"]*"' | sed -E 's/.*:"(.*)"/\1/' | grep . && return
  done
  return 1
}

# The processor time that all nodes have used so far.
processor_ticks() { # data folder
  local id ticks=0
  for id in $(node_ids "$1"); do
    ticks=$((ticks + $(awk '{ print $14 + $15 }' "/proc/$(node_field "$1" "$id" pid)/stat")))
  done
  echo "$ticks"
}

# Kills the leader while one client writes, and restarts the node. Prints the client's results as JSON.
kill_leader() { # data folder, duration of the writes in seconds, the cluster's launcher (this checkout's)
  local id writer
  flotilla bench failover --json --data "$1" --duration "${2}s" > "$WORK/gap" &
  writer=$!
  sleep 4
  id=$(leader "$1")
  kill -9 "$(node_field "$1" "$id" pid)"
  wait "$writer" || say "writes did not succeed again after the kill of $id"
  cat "$WORK/gap"
  rm "$WORK/gap"
  "${3:-$ROOT/flotilla}" up --detach --data "$1" > /dev/null 2>&1
}

# Prints a field of a JSON line from "bench --json".
json_field() { sed -E "s/.*\"$1\":\"?([^\",}]*).*/\1/"; }

describe_machine() {
  local cpu memory
  cpu=$(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo 2> /dev/null | head -1)
  memory=$(awk '/^MemTotal/ { printf "%.0f GiB", $2 / 1048576 }' /proc/meminfo 2> /dev/null)
  echo "Machine: $(nproc) x ${cpu:-unknown processor}, ${memory:-unknown memory}, $(uname -sr), data on $(stat -f -c %T "$WORK" 2> /dev/null)" \
    "($(df -P "$WORK" | awk 'NR == 2 { print $1 }')). $(date -u +%Y-%m-%d), commit $(git -C "$ROOT" rev-parse --short HEAD 2> /dev/null || echo unknown)."
}

# Creates a text of at least this size. It repeats the folder's .txt files or, without a folder, consists of random words.
make_text() { # file, bytes, folder
  if [ -z "$3" ]; then
    generate text "$2" "$1"
    return
  fi
  cat "$3"/*.txt > "$1.once"
  while [ "$(stat -c %s "$1" 2> /dev/null || echo 0)" -lt "$2" ]; do cat "$1.once" >> "$1"; done
  rm "$1.once"
}

generate() { # text or records, bytes, file
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" "$ROOT/benchmarks/mapreduce-peers/src/main/java/bench/Generate.java" "$@"
}

# Sends a request to one node after the other until one answers, because any node may be dead.
ask() { # data folder, path
  local id
  for id in $(node_ids "$1"); do
    curl -sf --max-time 15 "$(node_field "$1" "$id" http)$2" && return
  done
  return 1
}

# Waits for the end of a job and prints its final state as JSON.
await_job() { # data folder, job id
  local job
  until job=$(ask "$1" "/v1/mapreduce/jobs/$2") && ! grep -q '"ended":null' <<< "$job"; do sleep 0.2; done
  echo "$job"
  [ "$(json_field state <<< "$job")" = succeeded ]
}

job_millis() { # JSON of a job that ended
  echo $(($(date -d "$(json_field ended <<< "$1")" +%s%3N) - $(date -d "$(json_field submitted <<< "$1")" +%s%3N)))
}

ratio() { awk -v a="$1" -v b="$2" -v format="%.${3:-2}f" 'BEGIN { printf format, a / b }'; } # dividend, divisor, decimals

median() { sort -n | awk '{ v[NR] = $1 } END { print NR % 2 ? v[(NR + 1) / 2] : (v[NR / 2] + v[NR / 2 + 1]) / 2 }'; }
