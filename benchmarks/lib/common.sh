# shellcheck shell=bash
# What all scripts share: their options, the work folder, and a cluster of Flotilla.

# The first of three consecutive ports. They differ from the default ports, so that the benchmarks do not disturb a cluster in use.
HTTP_PORT=18080
WORK_BASE=${TMPDIR:-/tmp}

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

require_rising() { tr , '\n' <<< "$2" | sort -nC || refuse "$1 = $2: must be in rising order"; } # option, list of numbers

require_programs() { # what needs them, programs
  local program
  for program in "${@:2}"; do
    command -v "$program" > /dev/null || refuse "$1 needs $program, which must be on the PATH"
  done
}

require_schedstat() { [ -r /proc/self/schedstat ] || refuse "/proc/self/schedstat is missing: the kernel must be Linux with CONFIG_SCHED_INFO"; }

script_head() { sed -n '2,/^set /s/^# \{0,1\}//p' "$0"; }

# Accepts the options that the comment at the script's beginning lists. Each sets the variable of its name: --warm-up sets WARM_UP.
# The script first assigns the defaults. That of PARTS names all its parts.
read_options() { # the script's arguments
  local name parts=${PARTS:-}
  while (($#)); do
    case $1 in -h | --help) script_head; exit 0 ;; esac
    [[ $1 =~ ^--[a-z-]+$ && $(script_head) = *$'\n'"  $1 "* ]] || refuse "$1: unknown option; see --help"
    [[ ${2:-} && $2 != --* ]] || refuse "$1 needs a value"
    name=$(tr a-z- A-Z_ <<< "${1#--}")
    case $1 in
      --parts) require_list "$1" "$2" "${parts//,/|}" "${parts//,/, }" ;;
      --rounds | --duration) require "$1" "$2" '[1-9][0-9]{0,3}' "a whole number from 1 to 9999" ;;
      --warm-up) require "$1" "$2" '0|[1-9][0-9]{0,3}' "a whole number from 0 to 9999" ;;
      --logs) [ -d "$2" ] || refuse "$1 = $2: must be a folder" ;;
      --work) name=WORK_BASE ;;
    esac
    printf -v "$name" %s "$2"
    shift 2
  done
}

# Creates the folder WORK, which is deleted when the script ends. DATA is the data folder of a cluster in it. WORK should be on a real disk, because
# fsync costs nothing in memory.
make_work_folder() {
  mkdir -p "$WORK_BASE"
  WORK=$(mktemp -d "$(realpath "$WORK_BASE")/flotilla-bench.XXXXXX")
  DATA=$WORK/flotilla
  trap cleanup EXIT
  trap 'exit 130' INT TERM
  case $(stat -f -c %T "$WORK" 2> /dev/null || echo unknown) in
    tmpfs | ramfs) say "warning: $WORK is in memory, where fsync costs nothing; choose a folder on a disk" ;;
  esac
}

# A script can define its own function with this name.
cleanup() {
  trap '' INT TERM HUP
  [ ! -f "$DATA/nodes.json" ] || flotilla down --data "$DATA" > /dev/null 2>&1 || true
  [ ! -f "$WORK/old/nodes.json" ] || flotilla down --data "$WORK/old" > /dev/null 2>&1 || true
  end_peers_by KILL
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

# Prints the folder of a JDK 17, for the programs that do not run on Java 25.
usual_jdk17() {
  local jdk
  for jdk in /usr/lib/jvm/*17* "$HOME"/.sdkman/candidates/java/17*; do
    [ ! -x "$jdk/bin/javac" ] || { echo "$jdk"; return 0; }
  done
  return 1
}

# Prints the path of the Java that the launcher uses. The launcher first builds the jars if necessary.
find_java() {
  flotilla --version > /dev/null || return
  JDK_JAVA_OPTIONS=-XshowSettings:properties flotilla --version 2>&1 | sed -n 's|^ *java\.home = \(.*\)|\1/bin/java|p'
}

fetch_libraries() { # folder in lib with a pom.xml, file for the class path, further options of Maven
  mvn -q -f "$ROOT/benchmarks/lib/$1/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath \
    -Dmdep.outputFile="$2" "${@:3}" >&2
}

start_nodes() { quietly flotilla up --detach --nodes 3 --data "$DATA" --http-port "$HTTP_PORT" "$@"; } # further options of "up"

remove_nodes() {
  quietly flotilla down --data "$DATA"
  rm -rf "$DATA"
}

millis() { date +%s%3N; }

in_seconds() { echo "$((($1 + 50) / 1000)).$((($1 + 50) % 1000 / 100)) s"; } # milliseconds

# Runs h2load, by default with one connection and one outstanding request. The next functions read its report.
run_h2load() { quietly h2load -D "$@"; } # seconds, further arguments

run_grpc() { # seconds, URL, method of etcd's service KV whose request is in WORK/METHOD.grpc, further options of h2load
  run_h2load "$1" -d "$WORK/$3.grpc" -H 'content-type: application/grpc' -H 'te: trailers' "${@:4}" "$2/etcdserverpb.KV/$3"
}

h2load_count() { sed -nE "s/^requests:.* ([0-9]+) $1.*/\1/p" "$WORK/output"; } # succeeded or failed

h2load_body_bytes() { sed -nE 's/^traffic:.*\(([0-9]+)\) data.*/\1/p' "$WORK/output"; }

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

# Prints a line for each thread: its id, its CPU time in ns, and 1 if it is a JIT compiler. A thread may end before grep reads its files.
thread_counters() { # pids
  local pid
  for pid in "$@"; do
    [ -d "/proc/$pid/task" ] || fail "the server with the pid $pid has ended"
    grep -s '' "/proc/$pid"/task/*/comm "/proc/$pid"/task/*/schedstat || true
  done | awk -F '[/: ]' '
    $6 == "comm" && /:C[12] Compiler/ { compiles[$5] = 1 }
    $6 == "schedstat" { print $5, $7, compiles[$5] + 0 }'
}

# Prints a field of a JSON line from "bench --json".
json_field() { sed -E "s/.*\"$1\":\"?([^\",}]*).*/\1/"; }

table_head() { printf '\n|%s\n| --- |%s\n' "$(printf ' %s |' "$@")" "$(printf ' ---: |%.0s' "${@:2}")"; } # titles of the columns

describe_machine() {
  local cpu memory
  cpu=$(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo 2> /dev/null | head -1)
  memory=$(awk '/^MemTotal/ { printf "%.0f GiB", $2 / 1048576 }' /proc/meminfo 2> /dev/null)
  echo "Machine: $(nproc) x ${cpu:-unknown processor}, ${memory:-unknown memory}, $(uname -sr), data on $(stat -f -c %T "$WORK" 2> /dev/null)" \
    "($(df -P "$WORK" | awk 'NR == 2 { print $1 }')). $(date -u +%Y-%m-%d), commit $(git -C "$ROOT" rev-parse --short HEAD 2> /dev/null || echo unknown)."
}

# Runs curl with the local token of n1. In an argument, other users could see the token.
admin_curl() { curl -H @<(echo "Authorization: Bearer $(cat "$DATA/n1/access-token")") "$@"; }

# Sends a request to one node after the other until one answers, because any node may be dead.
ask() { # data folder, path
  local id
  for id in $(node_ids "$1"); do
    curl -sf --max-time 15 "$(node_field "$1" "$id" http)$2" && return
  done
  return 1
}
