# shellcheck shell=bash
# zkCli with tickets from kinit. Its items are znodes that only their creator may read. The nodes' rule does not map mallory.
group_of_kerberos() { echo zk_1; }
require_programs "the part kerberos" krb5kdc kdb5_util kadmin.local kinit

create_realm() {
  local name
  export KRB5_CONFIG=$WORK/krb5.conf KRB5_KDC_PROFILE=$WORK/krb5.conf
  printf '%s\n' '[libdefaults]' 'default_realm = EXAMPLE.COM' 'udp_preference_limit = 1' '[realms]' 'EXAMPLE.COM = {' \
    "kdc = 127.0.0.1:$KDC_PORT" "kdc_listen = 127.0.0.1:$KDC_PORT" "kdc_tcp_listen = 127.0.0.1:$KDC_PORT" \
    "database_name = $WORK/principals" "key_stash_file = $WORK/stash" '}' > "$KRB5_CONFIG"
  quietly kdb5_util create -s -W <<< "$ZOOKEEPER_PASSWORD"$'\n'"$ZOOKEEPER_PASSWORD"
  for name in zookeeper/localhost ann mallory; do
    quietly kadmin.local addprinc -randkey "$name"
    quietly kadmin.local ktadd -k "$WORK/${name%/*}.keytab" "$name"
  done
  NODE_OPTIONS+=("-Dflotilla.zookeeper.kerberos."{"keytab=$WORK/zookeeper.keytab",principal=zookeeper/localhost@EXAMPLE.COM}
    "-Dflotilla.zookeeper.kerberos.auth-to-local=RULE:[1:\$1](ann)")
}

zk_cli() { # user, command
  client "-Djava.security.krb5.conf=$KRB5_CONFIG" "-Djava.security.auth.login.config=$APP/$1.conf" \
    -Dzookeeper.server.principal=zookeeper/localhost@EXAMPLE.COM org.apache.zookeeper.ZooKeeperMain -server "$ENSEMBLE" "${@:2}"
}

start_kerberos() {
  local name
  serve kdc krb5kdc -n
  for name in ann mallory; do
    await "the KDC gives $name a ticket" kinit -kt "$WORK/$name.keytab" -c "$APP/$name.tickets" "$name"
    echo "Client { com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true ticketCache=\"$APP/$name.tickets\"; };" \
      > "$APP/$name.conf"
  done
  quietly zk_cli ann create /ann '' sasl:ann@EXAMPLE.COM:cdrwa
}

write_kerberos() { zk_cli ann create "/ann/$1"; }

read_kerberos() { zk_cli ann ls /ann | grep '^\[' | grep -o '[0-9]*'; }

finish_kerberos() {
  ! zk_cli mallory ls / > "$WORK/mallory.log" 2>&1 || fail "a principal without a rule is accepted"
  await "a node logs the principal" grep -r "mallory@EXAMPLE.COM.*no rule maps" "$DATA/logs"
  echo "A principal that no rule maps is refused."
}
