#!/bin/bash
# What people do with rclone. The argument is an empty bucket of the remote "flotilla:".
set -euxo pipefail
remote=flotilla:$1
export RCLONE_CONFIG=/dev/null RCLONE_RETRIES=1 RCLONE_S3_UPLOAD_CUTOFF=5M RCLONE_S3_COPY_CUTOFF=5M RCLONE_S3_LIST_CHUNK=4
bash odd_files.sh

rclone sync in "$remote/in"
rclone check --download in "$remote/in"
[ "$(rclone cat --offset 2 --count 3 "$remote/in/a+b")" = 234 ]

# A new time is set by a copy onto itself.
touch -d '2001-02-03 04:05:06' in/plain
rm 'in/a b'
rclone sync in "$remote/in"
[ "$(rclone lsf --format t "$remote/in/plain")" = '2001-02-03 04:05:06' ]

rclone move "$remote/in" "$remote-2/moved"
rclone copy --multi-thread-cutoff 1M "$remote-2/moved" out
diff -r in out
rclone purge "$remote-2"
echo yes | rclone rcat "$remote/done"
