# shellcheck shell=bash
# Starts the clusters that benchmarks/run compares, and finds their leaders. A form is a store together with one of its clients.

JRAFT_SERVERS=127.0.0.1:27541,127.0.0.1:27542,127.0.0.1:27543
# The process ids of each cluster's servers.
declare -A SERVERS=()

cluster_of() { # form
  case $1 in
    java | thin | http) echo flotilla ;;
    jetcd | etcd-http) echo etcd ;;
    *) echo "$1" ;;
  esac
}

# Fetches the libraries of a form. Fails with a note if the form cannot run on this machine.
is_available() { # form
  if [ "$(cluster_of "$1")" = etcd ] && ! command -v "$ETCD" > /dev/null; then
    say "skipping $1: $ETCD is not installed (Debian: etcd-server)"
    return 1
  fi
  case $1 in
    # As in the launcher, the jars of Flotilla come first, because their settings override those of the libraries.
    java | thin | http | etcd-http) echo "$(printf %s: "$ROOT"/cli/target/launcher/lib/flotilla-*.jar)$ROOT/cli/target/launcher/lib/*" > "$WORK/$1.classpath" ;;
    *) fetch_libraries stores "$WORK/$1.classpath" "-P$1" || { say "skipping $1: Maven could not fetch its libraries"; return 1; } ;;
  esac
}

version_of() { # form
  case $1 in
    jraft) echo "JRaft $(jar_version jraft jraft-core)" ;;
    zookeeper) echo "ZooKeeper $(jar_version zookeeper zookeeper)" ;;
    jetcd) echo "jetcd $(jar_version jetcd jetcd-core)"; version_of etcd-http ;;
    etcd-http) "$ETCD" --version | sed -n 's/^etcd Version: /etcd /p' ;;
  esac
}

jar_version() { # form, artifact
  tr : '\n' < "$WORK/$1.classpath" | sed -n "s|.*/$2-\([0-9.]*\)\.jar$|\1|p"
}

# Sets JVM to the command that starts Java with the libraries of a form. The process writes files only into the work folder.
choose_jvm() { # form
  JVM=("$JAVA_PROGRAM" -cp "$(cat "$WORK/$1.classpath")" -XX:-UsePerfData "-Djava.io.tmpdir=$WORK" "-Dlogging.path=$WORK"
    -Dorg.slf4j.simpleLogger.defaultLogLevel=error -Dflotilla.log.level=ERROR
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
  case $1 in
    jraft | jetcd)
      # Netty's fastest buffers and JRaft's serializer need access to these packages.
      JVM+=(-Dio.netty.tryReflectionSetAccessible=true
        --add-opens=java.base/{java.lang,java.math,java.nio,java.util,jdk.internal.misc,sun.nio.ch}"=ALL-UNNAMED") ;;
  esac
}

start_cluster() { # form
  local cluster before=$PEER_PIDS
  cluster=$(cluster_of "$1")
  [ -z "${SERVERS[$cluster]:-}" ] || return 0
  say "starting $cluster"
  choose_jvm "$1"
  case $cluster in
    flotilla) flotilla up --detach --nodes 3 --data "$DATA" --http-port "$FLOTILLA_PORT" > /dev/null ;;
    etcd) start_etcd ;;
    zookeeper) start_zookeeper "${JVM[@]}" ;;
    jraft) start_jraft "${JVM[@]}" "${SERVER_OPTIONS[@]}" ;;
  esac
  SERVERS[$cluster]=${PEER_PIDS#"$before"}
  [ "$cluster" != flotilla ] || SERVERS[$cluster]=$(node_fields pid | tr , ' ')
  await_addresses "$1" > /dev/null
}

start_jraft() { # command that starts Java
  local i=0 address
  for address in ${JRAFT_SERVERS//,/ }; do
    i=$((i + 1))
    mkdir "$WORK/jraft$i"
    "$@" "$ROOT/benchmarks/stores/JRaftServer.java" "$address" "$JRAFT_SERVERS" "$WORK/jraft$i" > "$WORK/jraft$i.log" 2>&1 &
    PEER_PIDS="$PEER_PIDS $!"
  done
}

# Prints the addresses to which the form's client sends its load. Waits for a leader.
await_addresses() { # form
  local cluster deadline=$((SECONDS + 120))
  cluster=$(cluster_of "$1")
  while servers_run "$cluster" && [ "$SECONDS" -lt "$deadline" ]; do
    addresses "$1" && return
    sleep 0.5
  done
  say "$cluster has no leader, or one of its servers has ended"
  tail -n 10 "$WORK/$cluster"[123].log >&2 2> /dev/null
  return 1
}

servers_run() { # cluster
  local pid
  for pid in ${SERVERS[$1]}; do kill -0 "$pid" 2> /dev/null || return 1; done
}

addresses() { # form
  local id
  case $1:$TARGET in
    java:*) node_fields remoting ;;
    http:any) node_fields http ;;
    http:* | thin:*) id=$(leader "$DATA") && node_field "$DATA" "$id" http ;;
    etcd-http:*) etcd_endpoints ;;
    jetcd:*) TARGET=leader etcd_endpoints ;;
    zookeeper:*) zookeeper_leader ;;
    jraft:*) grep -h '^leader ' "$WORK"/jraft[123].log | sort -k 2n | tail -n 1 | cut -d ' ' -f 3 | grep . ;;
  esac
}

node_fields() { # name of a field in nodes.json
  local id
  for id in $(node_ids "$DATA"); do node_field "$DATA" "$id" "$1"; done | paste -sd,
}

zookeeper_leader() {
  local port
  for port in 27511 27512 27513; do
    if (exec 3<> "/dev/tcp/127.0.0.1/$port" && echo srvr >&3 && timeout 2 grep -q '^Mode: leader' <&3) 2> /dev/null; then
      echo "127.0.0.1:$port"
      return
    fi
  done
  return 1
}
