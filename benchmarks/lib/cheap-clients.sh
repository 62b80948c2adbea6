# shellcheck shell=bash
# Measures two systems of three servers each with clients that need little CPU time: h2load and zookeeper-load.c.
# A script sources this file after rounds.sh, sets ROUNDS, WARM_UP and DURATION, and defines these functions. A protocol is etcd, zookeeper or rest.
#   start_system SYSTEM              starts its three servers, with new data
#   stop_system SYSTEM               ends them, and deletes their data
#   pid_of SYSTEM NUMBER             the process of a server, whose number is 1, 2 or 3
#   port_of SYSTEM NUMBER PROTOCOL   its port on 127.0.0.1
#   await_leader SYSTEM PROTOCOL     the number of the server that leads the protocol's data

VALUE_BYTES=256

declare -A LOAD_TITLES=(
  [etcd-read]="etcd: Range, 1 outstanding"
  [etcd-reads]="etcd: Range, 64 outstanding"
  [etcd-write]="etcd: Put, 1 outstanding"
  [etcd-write-at-follower]="etcd: Put, 1 outstanding, at a follower"
  [etcd-writes]="etcd: Put, 64 outstanding"
  [rest-read]="REST: GET, 1 outstanding"
  [rest-writes]="REST: PUT, 64 connections"
  [zookeeper-write]="ZooKeeper: setData, 1 session"
  [zookeeper-writes]="ZooKeeper: setData, 16 sessions with 4 outstanding each"
  [zookeeper-reads]="ZooKeeper: sync and getData, 16 sessions with 4 outstanding each"
)

url_of() { echo "http://127.0.0.1:$(port_of "$@")"; } # system, number, protocol

# Prints the requests' value.
load_value() { head -c "$VALUE_BYTES" /dev/zero; }

# Writes the key "load" that the reads need, or builds the client.
prepare_loads() { # system, protocol
  case $2 in
    etcd)
      # A gRPC message follows a flag and its length in four bytes. Field 1 is the key, and field 2 is the value.
      printf '\x00\x00\x00\x00\x06\x0a\x04load' > "$WORK/Range.grpc"
      { printf '\x00\x00\x00\x01\x09\x0a\x04load\x12\x80\x02'; load_value; } > "$WORK/Put.grpc"
      quietly curl -sSf -d "{\"key\":\"$(printf load | base64)\",\"value\":\"$(load_value | base64 -w 0)\"}" \
        "$(url_of "$1" "$(await_leader "$1" etcd)" etcd)/v3/kv/put" ;;
    rest) load_value | quietly curl -sSf -X PUT --data-binary @- "$(url_of "$1" "$(await_leader "$1" rest)" rest)/v1/kv/load" ;;
    zookeeper) [ -x "$WORK/zookeeper-load" ] || quietly gcc -O2 -o "$WORK/zookeeper-load" "$ROOT/benchmarks/lib/zookeeper-load.c" ;;
  esac
}

# Prints the number of successful requests, and fails if h2load has seen another outcome.
succeeded_requests() {
  grep -q ' 0 failed, 0 errored, 0 timeout' "$WORK/output" || fail "requests have failed: $(cat "$WORK/output")"
  h2load_count succeeded
}

# h2load does not read gRPC's status, which is in the trailers. So a read counts only if the answers are large enough for their values.
read_load() { # seconds, run_h2load or run_grpc, its further arguments
  local count
  "$2" "$1" "${@:3}"
  count=$(succeeded_requests)
  [ "$(h2load_body_bytes)" -ge $((count * VALUE_BYTES)) ] || fail "some of $count reads returned no value: $(cat "$WORK/output")"
  echo "$count $1"
}

etcd_revision() { curl -sSf -d '{"key":"AA=="}' "$1/v3/kv/range" | json_field revision; } # URL

# For the same reason, each Put must have raised the revision.
put_load() { # seconds, URL, outstanding requests
  local before count rise
  before=$(etcd_revision "$2")
  run_grpc "$1" "$2" Put -m "$3"
  count=$(succeeded_requests)
  rise=$(($(etcd_revision "$2") - before))
  [ "$rise" -ge "$count" ] || fail "$2 answered $count Puts, but its revision rose only by $rise"
  echo "$count $1"
}

rest_put_load() { # seconds, URL
  local count
  load_value > "$WORK/value"
  run_h2load "$1" --h1 -c 64 -d "$WORK/value" -H ':method: PUT' "$2/v1/kv/load"{1..200}
  count=$(succeeded_requests)
  echo "$count $1"
}

zookeeper_load() { # set or sync, sessions, outstanding operations of each, seconds, system, numbers of servers
  local i ports=()
  for i in "${@:6}"; do ports+=("$(port_of "$5" "$i" zookeeper)"); done
  "$WORK/zookeeper-load" "${@:1:4}" "${ports[@]}"
}

# Prints the number of operations, and the seconds that they took.
run_load() { # load, system, number of its leader, seconds
  local url
  url=$(url_of "$2" "$3" "${1%%-*}")
  case $1 in
    etcd-read) read_load "$4" run_grpc "$url" Range -m 1 ;;
    etcd-reads) read_load "$4" run_grpc "$url" Range -m 64 ;;
    etcd-write) put_load "$4" "$url" 1 ;;
    etcd-write-at-follower) put_load "$4" "$(url_of "$2" $(($3 % 3 + 1)) etcd)" 1 ;;
    etcd-writes) put_load "$4" "$url" 64 ;;
    rest-read) read_load "$4" run_h2load --h1 "$url/v1/kv/load" ;;
    rest-writes) rest_put_load "$4" "$url" ;;
    zookeeper-write) zookeeper_load set 1 1 "$4" "$2" "$3" ;;
    zookeeper-writes) zookeeper_load set 16 4 "$4" "$2" 1 2 3 ;;
    zookeeper-reads) zookeeper_load sync 16 4 "$4" "$2" 1 2 3 ;;
  esac
}

server_threads() { thread_counters "$(pid_of "$1" 1)" "$(pid_of "$1" 2)" "$(pid_of "$1" 3)"; } # system

# Records the rate, and the µs of CPU time for each operation without the JIT compilers.
measure_load() { # load, system
  local leader result figures
  leader=$(await_leader "$2" "${1%%-*}")
  server_threads "$2" > "$WORK/threads-before"
  result=$(run_load "$1" "$2" "$leader" "$DURATION")
  server_threads "$2" > "$WORK/threads-after"
  [ "${result% *}" -gt 0 ] || fail "$2 completed no operation of the load \"${LOAD_TITLES[$1]}\""
  figures=$(LC_ALL=C awk -v operations="${result% *}" -v seconds="${result#* }" '
    NR == FNR { nanos_before[$1] = $2; next }
    !$3 { nanos += $2 - nanos_before[$1] }
    END { printf "%f %f", operations / seconds, nanos / 1000 / operations }
  ' "$WORK/threads-before" "$WORK/threads-after")
  record "$1" "$2" "${figures% *}"
  record "$1-cpu" "$2" "${figures#* }"
}

# The loads take turns of a second, so that the JIT compilers see all of them.
warm_up() { # system, loads
  local loads=("${@:2}") seconds=$WARM_UP protocol second load leader
  for protocol in $(printf '%s\n' "${loads[@]%%-*}" | sort -u); do prepare_loads "$1" "$protocol"; done
  [ "$1" != etcd ] || seconds=${#loads[@]} # It has no JIT compiler.
  say "warming up $1 for $seconds s"
  for second in $(seq "$seconds"); do
    load=${loads[second % ${#loads[@]}]}
    leader=$(await_leader "$1" "${load%%-*}")
    run_load "$load" "$1" "$leader" 1 > /dev/null
  done
}

# One system runs at a time, because idle servers take CPU time too.
compare_loads() { # system, other system, loads
  local round load system
  for system in "$2" "$1"; do
    start_system "$system"
    warm_up "$system" "${@:3}"
    for round in $(seq "$ROUNDS"); do
      say "round $round of $ROUNDS"
      for load in "${@:3}"; do measure_load "$load" "$system"; done
    done
    stop_system "$system"
  done
  comparison_head "per second" "$1" "$2" "µs of CPU time for each: $1" "$2"
  for load in "${@:3}"; do
    echo "| ${LOAD_TITLES[$load]} | $(comparison rate "$load" "$1" "$2") | $(median "$load-cpu" "$1") | $(median "$load-cpu" "$2") |"
  done
}
