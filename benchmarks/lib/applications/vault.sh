# shellcheck shell=bash
# An active server of Vault and a standby. Its items are secrets.
group_of_vault() { echo flotilla-etcd_1; }
require_programs "the part vault" vault

vault_at() { VAULT_ADDR=http://127.0.0.1:$((APP_PORT + 2 * $1)) HOME=$APP vault "${@:2}"; } # 0 or 1, command

start_vault() {
  local server token
  token=$(cluster access add vault --write etcd:///vault/ --token)
  for server in 0 1; do
    cat > "$APP/$server.hcl" << END
disable_mlock = true
api_addr = "http://127.0.0.1:$((APP_PORT + 2 * server))"
listener "tcp" {
  address = "127.0.0.1:$((APP_PORT + 2 * server))"
  tls_disable = true
}
storage "etcd" {
  address = "http://127.0.0.1:$ETCD_PORT,http://127.0.0.1:$((ETCD_PORT + 1)),http://127.0.0.1:$((ETCD_PORT + 2))"
  ha_enabled = "true"
  username = "vault"
  password = "$token"
}
END
    serve "vault$server" vault server -config "$APP/$server.hcl"
    VAULT_PIDS[server]=$LAST_PID
    await "Vault answers" curl -sf "http://127.0.0.1:$((APP_PORT + 2 * server))/v1/sys/seal-status"
  done
  vault_at 0 operator init -key-shares=1 -key-threshold=1 > "$APP/keys"
  VAULT_TOKEN=$(sed -n 's/^Initial Root Token: //p' "$APP/keys") && export VAULT_TOKEN
  quietly vault_at 0 operator unseal "$(sed -n 's/^Unseal Key 1: //p' "$APP/keys")"
  await "Vault is active" vault_at 0 secrets enable kv
  quietly vault_at 1 operator unseal "$(sed -n 's/^Unseal Key 1: //p' "$APP/keys")"
}

write_vault() { vault_at 0 write "kv/$1" "number=$1"; }

read_vault() { vault_at 1 list kv; }

finish_vault() {
  stop_server "${VAULT_PIDS[0]}" KILL
  await "the standby takes over with all secrets" finds_all_items vault
  echo "The standby of $(vault version | cut -d ' ' -f 1,2) has taken over after a kill -9."
}
