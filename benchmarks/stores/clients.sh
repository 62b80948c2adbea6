# shellcheck shell=bash
# The client processes of benchmarks/run and benchmarks/ycsb, one for each form. They get their orders through named pipes; see Order.java.

# By form: the process id, and the file descriptors for its input and its output.
declare -A CLIENTS=() ORDERS=() ANSWERS=()

start_client() { # form
  local program
  case $1 in
    java) program=(FlotillaStore.java) ;;
    thin) program=(ThinStore.java) ;;
    http) program=(HttpLoad.java flotilla) ;;
    jraft) program=(JRaftStore.java) ;;
    zookeeper) program=(ZooKeeperStore.java) ;;
    jetcd) program=(EtcdStore.java) ;;
    etcd-http) program=(HttpLoad.java etcd) ;;
  esac
  start_program "$1" "$ROOT/benchmarks/stores/${program[0]}" "${program[@]:1}"
}

start_program() { # form, further arguments of Java
  local orders answers
  choose_jvm "$1"
  mkfifo "$WORK/$1.orders" "$WORK/$1.answers"
  "${JVM[@]}" "@$ROOT/cli/jvm/bench.options" "${@:2}" < "$WORK/$1.orders" > "$WORK/$1.answers" 2> "$WORK/$1-client.log" &
  CLIENTS[$1]=$!
  PEER_PIDS="$PEER_PIDS $!"
  # The input is opened for reading too. Otherwise an order to a client that has ended would kill this script with SIGPIPE.
  exec {orders}<> "$WORK/$1.orders" {answers}< "$WORK/$1.answers"
  ORDERS[$1]=$orders ANSWERS[$1]=$answers
}

# Sends load, and sets ANSWER to the result as JSON.
load() { # form, operation, outstanding, milliseconds of warm-up, milliseconds measured
  local addresses
  for _ in 1 2 3 4 5; do
    addresses=$(await_addresses "$1")
    echo "${*:2} $addresses" >&"${ORDERS[$1]}"
    read_answer "$1" || break
    [ "$ANSWER" = again ] || return 0
    sleep 2
  done
  say "the client $1 has failed:"
  tail -n 30 "$WORK/$1-client.log" >&2
  exit 1
}

# Skips other lines, which a library may have printed. Fails if the client has ended.
read_answer() { # form
  while read -r -u "${ANSWERS[$1]}" ANSWER; do
    case $ANSWER in '{"'* | again) return 0 ;; esac
  done
  return 1
}

# Prints the processor time that all processes have used so far, except the form's client and servers.
idle_ticks() { # form
  local name pid pids="" files=()
  for name in "${!SERVERS[@]}"; do [ "$name" = "$(cluster_of "$1")" ] || pids+=" ${SERVERS[$name]}"; done
  for name in "${!CLIENTS[@]}"; do [ "$name" = "$1" ] || pids+=" ${CLIENTS[$name]}"; done
  for pid in $pids; do [ ! -e "/proc/$pid" ] || files+=("/proc/$pid/stat"); done
  awk '{ ticks += $14 + $15 } END { print ticks + 0 }' /dev/null "${files[@]}"
}
