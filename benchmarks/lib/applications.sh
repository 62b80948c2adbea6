# shellcheck shell=bash
# Functions for the scripts that run an application on Flotilla. They source common.sh first.

ZOOKEEPER_PORT=$((HTTP_PORT + 10))
ENSEMBLE=127.0.0.1:$ZOOKEEPER_PORT,127.0.0.1:$((ZOOKEEPER_PORT + 1)),127.0.0.1:$((ZOOKEEPER_PORT + 2))
# The application's ports begin here.
APP_PORT=$((HTTP_PORT + 20))
# Options of "up" that each start needs.
NODE_OPTIONS=()

# Shows the ends of the application's logs, because the work folder is deleted.
fail() {
  tail -n 20 "$WORK"/*.log >&2 2> /dev/null || true
  say "FAILED: $*"
  exit 1
}

await() { # what is expected, a command that succeeds when it is so
  local deadline=$((SECONDS + 180))
  until "${@:2}" > /dev/null 2> "$WORK/last-attempt.log"; do
    [ "$SECONDS" -lt "$deadline" ] || fail "not within 180 s: $1"
    sleep 0.5
  done
}

# Otherwise the script could send its requests to a server that is not its own.
require_free_ports() { # how many, from APP_PORT upward
  local port
  for port in $(seq "$APP_PORT" $((APP_PORT + $1 - 1))); do
    ! grep -qE "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$port") [0-9A-F:]+ 0A " /proc/net/tcp* ||
      fail "port $port is in use: must be free"
  done
}

start_ensemble() { # zookeeper or etcd
  start_nodes "--$1" "--$1-port" "$ZOOKEEPER_PORT"
  if [ "$1" = etcd ]; then GROUP=flotilla-etcd_1; else GROUP=zk_1; fi
  echo "Flotilla serves the clients of $1 at $ENSEMBLE."
}

kill_and_wait() { # a process that the script has started, further processes
  { kill -9 "$@"; wait "$1" || true; } 2> /dev/null
}

group_leader() { ask "$DATA" "/v1/groups/$GROUP" | grep -o '"leader":"[^"]*"' | json_field leader; }

# Begins with the leader of the group. Each node is restarted before the next one is killed.
kill_each_node() { # a command that runs while a node is dead, and gets its id
  local first id
  await "the group has a leader" group_leader
  first=$(group_leader)
  for id in "$first" $(node_ids "$DATA" | grep -vx "$first"); do
    kill_node "$id" "$1"
  done
}

kill_node() { # its id, a command that runs until it is restarted, and gets that id
  kill -9 "$(node_field "$DATA" "$1" pid)"
  "$2" "$1"
  flotilla up --detach --data "$DATA" "${NODE_OPTIONS[@]}" > /dev/null 2> "$WORK/up.log" || fail "$1 does not start again"
}
