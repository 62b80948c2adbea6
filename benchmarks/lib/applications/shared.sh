# shellcheck shell=bash
# What the parts of benchmarks/applications share: the cluster, credentials, a load balancer for S3, and programs in Java.
# shellcheck disable=SC2034 # The parts use these variables.

ETCD_PORT=$((HTTP_PORT + 13)) S3_PORT=$((HTTP_PORT + 16))
# The applications use the ten ports before these.
BALANCER_PORT=$((APP_PORT + 18)) KDC_PORT=$((APP_PORT + 19))
S3_URL=http://127.0.0.1:$BALANCER_PORT
export AWS_EC2_METADATA_DISABLED=true AWS_REGION=us-east-1 NO_PROXY=127.0.0.1,localhost no_proxy=127.0.0.1,localhost

start_protected_cluster() {
  ZOOKEEPER_PASSWORD=$(random_secret)
  echo "app:$ZOOKEEPER_PASSWORD" > "$WORK/users"
  echo "Client { org.apache.zookeeper.server.auth.DigestLoginModule required username=app password=\"$ZOOKEEPER_PASSWORD\"; };
    Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app=\"$ZOOKEEPER_PASSWORD\"; };" > "$WORK/jaas.conf"
  SASL_OPTIONS=("-Djava.security.auth.login.config=$WORK/jaas.conf" -Dzookeeper.fips-mode=false)
  NODE_OPTIONS=(-Dflotilla.access=on -Dflotilla.zookeeper.local-reads=on "-Dflotilla.zookeeper.sasl-users=$WORK/users")
  ! has "$PARTS" kerberos || create_realm
  start_nodes --zookeeper-port "$ZOOKEEPER_PORT" --etcd-port "$ETCD_PORT" --files --s3-port "$S3_PORT" "${NODE_OPTIONS[@]}"
  cluster access add observer --operate --token > "$WORK/observer"
}

random_secret() { head -c 18 /dev/urandom | base64 | tr +/ xy; }

cluster() { flotilla "$@" --data "$DATA" 2> "$WORK/flotilla.log"; } # a command

group_leader() {
  curl -sf -H @<(echo "Authorization: Bearer $(cat "$WORK/observer")") "http://127.0.0.1:$HTTP_PORT/v1/groups/$GROUP" |
    grep -o '"leader":"[^"]*"' | json_field leader
}

# Sets LAST_PID. The server is killed at the end of the part.
serve() { # name of its log, command
  "${@:2}" >> "$WORK/$1.log" 2>&1 < /dev/null &
  LAST_PID=$! PEER_PIDS="$PEER_PIDS $!"
}

stop_server() { # its pid, signal
  { kill "-$2" "$1" && wait "$1"; } 2> /dev/null || true
  PEER_PIDS=$(tr ' ' '\n' <<< "$PEER_PIDS" | grep -vx "$1" | paste -sd ' ')
}

# The sample of the manual, without TLS.
start_balancer() {
  local number edits=(-e "s/bind .*/bind 127.0.0.1:$BALANCER_PORT/" -e 's/ check-ssl.*//')
  for number in 1 2 3; do edits+=(-e "s/n$number.example.com:9000/127.0.0.1:$((S3_PORT + number - 1))/"); done
  sed "${edits[@]}" "$ROOT/deploy/haproxy-s3.cfg" > "$APP/haproxy.cfg"
  serve haproxy haproxy -db -f "$APP/haproxy.cfg"
  await "the load balancer answers" curl -sf "$S3_URL/minio/health/cluster"
}

# Exports the key of a new user that may write only this bucket.
create_bucket() { # its name
  start_balancer
  quietly cluster files mb "s3://$1"
  quietly cluster access add "$1" --write "s3://$1/"
  cluster access token "$1" --s3 > "$APP/credentials"
  AWS_ACCESS_KEY_ID=$(sed -n 's/^aws_access_key_id = //p' "$APP/credentials")
  AWS_SECRET_ACCESS_KEY=$(sed -n 's/^aws_secret_access_key = //p' "$APP/credentials")
  export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
}

# Sets APP_COMMAND, which lacks only a class.
prepare_java() { # folder in lib
  local package
  fetch_libraries "$1" "$APP/classpath"
  quietly "$(dirname "$(realpath "$(command -v "$APP_JAVA")")")/javac" -proc:none -cp "$(cat "$APP/classpath")" -d "$APP/classes" \
    "$ROOT/benchmarks/lib/$1"/*.java
  printf '%s\n' log4j.rootLogger=WARN,out log4j.appender.out=org.apache.log4j.ConsoleAppender log4j.appender.out.Target=System.err \
    log4j.appender.out.layout=org.apache.log4j.SimpleLayout > "$APP/classes/log4j.properties"
  APP_COMMAND=("$APP_JAVA" -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData "-Djava.io.tmpdir=$APP"
    -cp "$APP/classes:$(cat "$APP/classpath")" "${SASL_OPTIONS[@]}")
  for package in java.lang java.util java.nio sun.nio.ch jdk.internal.misc; do APP_COMMAND+=("--add-opens=java.base/$package=ALL-UNNAMED"); done
}

version_of() { grep -o "/$1-[0-9][^/:]*\.jar" "$APP/classpath" | sed -E "s|/$1-(.*)\.jar|\1|;q"; } # a library
