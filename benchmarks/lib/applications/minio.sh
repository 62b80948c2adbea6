# shellcheck shell=bash
# A bucket moves from MinIO, and its application, mc, keeps its key. Its items are objects.
group_of_minio() { echo files_1; }
require_programs "the part minio" minio mc haproxy

run_mc() { mc --config-dir "$APP/mc" --no-color "$@"; }

import_key() { # secret
  printf '[default]\naws_access_key_id = shop-app\naws_secret_access_key = %s\n' "$1" | cluster access import-key shop -
}

description_of() { run_mc stat "$1" | grep -i 'ETag\|Content-\|Cache-\|Meta-' | tr -d ' ' | sort && run_mc tag list "$1" | tail -n +2; } # object

start_minio() {
  SHOP_SECRET=$(random_secret)
  export MC_HOST_old=http://shop-app:$SHOP_SECRET@127.0.0.1:$APP_PORT MC_HOST_new=http://shop-app:$SHOP_SECRET@127.0.0.1:$BALANCER_PORT
  MINIO_ROOT_USER=shop-app MINIO_ROOT_PASSWORD=$SHOP_SECRET MINIO_UPDATE=off MINIO_BROWSER=off \
    serve minio minio server --certs-dir "$APP/certs" --address "127.0.0.1:$APP_PORT" "$APP/data"
  await "MinIO answers" run_mc mb old/shop
  head -c 20000000 /dev/urandom > "$APP/large" && echo text > "$APP/größe 1.txt"
  quietly run_mc cp --attr 'Cache-Control=no-cache;colour=red' --tags 'team=shop&keep=1' "$APP/large" "$APP/größe 1.txt" old/shop/docs/
  start_balancer
  quietly cluster access add shop --write s3://shop/
  quietly import_key "$SHOP_SECRET"
  quietly run_mc ready new
  move_bucket
}

move_bucket() {
  local name
  quietly run_mc mb new/shop
  quietly run_mc mirror --preserve old/shop new/shop
  for name in large 'größe 1.txt'; do
    run_mc cat "new/shop/docs/$name" | cmp - "$APP/$name" || fail "the content of $name differs"
    diff <(description_of "old/shop/docs/$name") <(description_of "new/shop/docs/$name") > "$WORK/difference.log" ||
      fail "the metadata or tags of $name differ"
  done
  ! run_mc --json mirror --preserve old/shop new/shop | grep '"source"' || fail "a second run copies objects"
  serve mirror mc --config-dir "$APP/mc" mirror --preserve --watch old/shop new/shop
  sleep 2
  quietly run_mc pipe old/shop/late <<< late
  await "mc mirror --watch copies a new object" run_mc stat new/shop/late
  stop_server "$LAST_PID" TERM
  quietly run_mc pipe old/shop/late <<< changed
  quietly run_mc rm old/shop/docs/large
  quietly run_mc mirror --preserve --overwrite --remove old/shop new/shop
  [ "$(run_mc cat new/shop/late)" = changed ] || fail "the last run does not copy a change"
  ! run_mc stat new/shop/docs/large > "$WORK/removed.log" 2>&1 || fail "the last run does not remove an object"
}

write_minio() { run_mc pipe "new/shop/items/$1" <<< "$1"; }

read_minio() { run_mc ls new/shop/items/ | awk '{ print $NF }'; }

lists_at() { MC_HOST_node=http://shop-app:$2@127.0.0.1:$1 run_mc ls node/shop; } # port, secret

finish_minio() {
  local port secret
  secret=$(random_secret)
  quietly cluster access revoke shop-app
  quietly import_key "$secret"
  for port in "$S3_PORT" $((S3_PORT + 1)) $((S3_PORT + 2)); do
    ! lists_at "$port" "$SHOP_SECRET" > "$WORK/old-secret.log" 2>&1 || fail "the node at port $port accepts the old secret"
    quietly lists_at "$port" "$secret"
  done
  echo "The bucket has moved from MinIO with its metadata, tags and key. After a new secret, no node accepts the old one."
}
