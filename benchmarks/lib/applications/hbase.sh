# shellcheck shell=bash
# A master and a region server of HBase, with their data in a folder. Its items are tables with one row.
group_of_hbase() { echo zk_1; }

start_hbase() {
  local setting
  prepare_java hbase
  {
    echo '<configuration>'
    for setting in hbase.cluster.distributed=true "hbase.rootdir=file://$APP/root" "hbase.tmp.dir=$APP/tmp" \
      "hbase.zookeeper.quorum=$ENSEMBLE" fs.file.impl=org.apache.hadoop.fs.RawLocalFileSystem hbase.wal.provider=filesystem \
      hbase.unsafe.stream.capability.enforce=false hbase.master.info.port=-1 hbase.regionserver.info.port=-1 \
      "hbase.master.port=$APP_PORT" "hbase.regionserver.port=$((APP_PORT + 1))" hbase.master.ipc.address=127.0.0.1 \
      hbase.regionserver.ipc.address=127.0.0.1 hbase.master.hostname=localhost hbase.unsafe.regionserver.hostname=localhost; do
      echo "<property><name>${setting%%=*}</name><value>${setting#*=}</value></property>"
    done
    echo '</configuration>'
  } > "$APP/classes/hbase-site.xml"
  serve master "${APP_COMMAND[@]}" org.apache.hadoop.hbase.master.HMaster start
  HBASE_PIDS=("$LAST_PID")
  serve region-server "${APP_COMMAND[@]}" org.apache.hadoop.hbase.regionserver.HRegionServer start
  HBASE_PIDS+=("$LAST_PID")
}

write_hbase() { "${APP_COMMAND[@]}" Tables "$1"; }

read_hbase() { "${APP_COMMAND[@]}" Tables; }

finish_hbase() {
  local pid
  for pid in "${HBASE_PIDS[@]}"; do kill -0 "$pid" || fail "a server of HBase has lost its session"; done
  echo "The servers of HBase $(version_of hbase-server) have kept their sessions."
}
