# shellcheck shell=bash
# A repository of restic. Its items are backups of 2 MB.
group_of_restic() { echo files_1; }
require_programs "the part restic" restic haproxy

start_restic() {
  create_bucket restic
  RESTIC_PASSWORD=$(random_secret)
  export RESTIC_PASSWORD RESTIC_REPOSITORY=s3:$S3_URL/restic RESTIC_CACHE_DIR=$APP/cache
  quietly restic init
}

write_restic() { head -c 2000000 /dev/urandom | restic backup --stdin --tag "item-$1"; }

read_restic() { restic snapshots --json | grep -o '"item-[0-9]*"' | tr -dc '0-9\n'; }

finish_restic() {
  quietly restic check --read-data
  echo "$(restic version | cut -d ' ' -f 1,2) has verified all data."
}
