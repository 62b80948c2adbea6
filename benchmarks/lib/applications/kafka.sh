# shellcheck shell=bash
# Kafka begins on a real ZooKeeper, moves to Flotilla, and moves back. Its items are topics.
group_of_kafka() { echo zk_1; }
REAL_ENSEMBLE=127.0.0.1:27511,127.0.0.1:27512,127.0.0.1:27513

start_broker() { # ensemble
  printf '%s\n' broker.id=1 "listeners=PLAINTEXT://127.0.0.1:$APP_PORT" "log.dirs=$APP/logs" "zookeeper.connect=$1/kafka" \
    zookeeper.set.acl=true log.cleaner.enable=false > "$APP/server.properties"
  serve kafka "${APP_COMMAND[@]}" kafka.Kafka "$APP/server.properties"
  BROKER_PID=$LAST_PID
  await "Kafka answers" read_kafka
}

tree_checks() { client "${SASL_OPTIONS[@]}" TreeChecks "$@" 2>> "$WORK/checks.log"; } # command, ensemble, path

expect_same_znodes() { # ensemble, when
  tree_checks print "$1" /kafka | diff "$APP/znodes" - > "$WORK/difference.log" || fail "the znodes differ $2"
}

start_real_ensemble() {
  local number SERVER_OPTIONS=("${SERVER_OPTIONS[@]}" "${SASL_OPTIONS[@]}"
    -Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider)
  if [ -d "$WORK/zookeeper1" ]; then for number in 1 2 3; do start_zookeeper_server "$number"; done; else start_zookeeper; fi
  await_zookeeper
}

start_kafka() {
  local leader
  prepare_java kafka
  start_real_ensemble
  start_broker "$REAL_ENSEMBLE"
  write_kafka 0 && echo 0 >> "$APP/acknowledged"
  stop_server "$BROKER_PID" TERM
  tree_checks fill "$REAL_ENSEMBLE" /kafka/ballast
  tree_checks print "$REAL_ENSEMBLE" /kafka > "$APP/znodes"
  leader=$(zookeeper_leader)
  stop_server "$(cat "$WORK/zookeeper$leader.pid")" TERM
  import_beside_other_client "$WORK/zookeeper$leader"
  end_peers_by KILL
  expect_same_znodes "$ENSEMBLE" "after the import"
  start_broker "$ENSEMBLE"
}

is_loading() { # a node's number
  curl -sf -H @<(echo "Authorization: Bearer $(cat "$DATA/n$1/access-token")") "http://127.0.0.1:$((HTTP_PORT + $1 - 1))/v1/zookeeper/import" |
    grep -q '"phase":"loading"'
}

await_import() { wait "$IMPORT_PID" || fail "the import has failed"; }

# The other client uses a node that stays alive. At its first error, it ends.
import_beside_other_client() { # dataDir
  local leader other writer
  leader=$(group_leader) other=$((${leader#n} % 3 + 1))
  serve other-client exec_client "${SASL_OPTIONS[@]}" TreeChecks write "127.0.0.1:$((ZOOKEEPER_PORT + other - 1))" /other
  writer=$LAST_PID
  await "the other client writes" grep -q longest "$WORK/other-client.log"
  cluster zk import "$1" --from /kafka &
  IMPORT_PID=$!
  until is_loading "$other"; do kill -0 "$IMPORT_PID" || fail "the import has ended before a node could be killed"; sleep 0.05; done
  kill_node "$leader" await_import
  kill -0 "$writer" || fail "the other client has had an error"
  echo "$leader was killed during the import. Another client had no error; $(grep longest "$WORK/other-client.log" | tail -n 1)."
}

write_kafka() { "${APP_COMMAND[@]}" Topics "127.0.0.1:$APP_PORT" "$1"; }

read_kafka() { "${APP_COMMAND[@]}" Topics "127.0.0.1:$APP_PORT"; }

finish_kafka() {
  local number
  stop_server "$BROKER_PID" TERM
  tree_checks print "$ENSEMBLE" /kafka > "$APP/znodes"
  cluster zk export "$APP/export" --from /kafka
  for number in 1 2 3; do
    rm -r "$WORK/zookeeper$number/version-2"
    cp -r "$APP/export/version-2" "$WORK/zookeeper$number/"
  done
  start_real_ensemble
  expect_same_znodes "$REAL_ENSEMBLE" "after the export"
  start_broker "$REAL_ENSEMBLE"
  await "Kafka finds all topics on ZooKeeper" finds_all_items kafka
  write_kafka 1000000 || fail "Kafka cannot create a topic on ZooKeeper"
  echo "Kafka $(version_of kafka-clients) continues on three servers of ZooKeeper. Data, ACLs and Stat were equal after each move."
}
