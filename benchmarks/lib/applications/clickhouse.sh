# shellcheck shell=bash
# Two replicas of a table. One gets the rows, and the other must find them.
group_of_clickhouse() { echo zk_1; }
require_programs "the part clickhouse" clickhouse-server

start_replica() { # 0, 1 or 2, password
  local port nodes=''
  for port in ${ENSEMBLE//,/ }; do nodes+="<node><host>127.0.0.1</host><port>${port#*:}</port></node>"; done
  mkdir "$APP/$1"
  cat > "$APP/$1/config.xml" << END
<yandex>
  <logger><console>1</console><level>warning</level></logger>
  <listen_host>127.0.0.1</listen_host> <http_port>$((APP_PORT + $1))</http_port> <tcp_port>$((APP_PORT + 6 + $1))</tcp_port>
  <interserver_http_host>127.0.0.1</interserver_http_host> <interserver_http_port>$((APP_PORT + 3 + $1))</interserver_http_port>
  <path>$APP/$1/</path> <mark_cache_size>1000000</mark_cache_size>
  <zookeeper>$nodes<identity>app:$2</identity></zookeeper>
  <profiles><default/></profiles> <quotas><default/></quotas>
  <users><default><password/><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota></default></users>
</yandex>
END
  serve "clickhouse$1" clickhouse-server "--config-file=$APP/$1/config.xml"
  await "ClickHouse answers" query "$1" 'SELECT 1'
}

query() { curl -sS --fail-with-body --max-time 60 "http://127.0.0.1:$((APP_PORT + $1))/" --data-binary "$2"; } # replica, SQL

create_table() { query "$1" "CREATE TABLE items (n UInt32) ENGINE = ReplicatedMergeTree('/clickhouse/items', 'r$1') ORDER BY n"; } # replica

start_clickhouse() {
  local replica
  for replica in 0 1; do
    start_replica $replica "$ZOOKEEPER_PASSWORD"
    quietly create_table $replica
  done
}

write_clickhouse() { query 0 "INSERT INTO items VALUES ($1)" && sleep 0.2; }

read_clickhouse() { query 1 'SELECT n FROM items'; }

finish_clickhouse() {
  start_replica 2 wrong
  ! create_table 2 > "$WORK/wrong.log" 2>&1 || fail "a wrong password is accepted"
  await "a node logs the wrong password" grep -r "only a digest" "$DATA/logs"
  echo "ClickHouse $(query 0 'SELECT version()') is refused with a wrong password."
}
