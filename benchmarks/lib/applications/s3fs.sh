# shellcheck shell=bash
# A bucket is mounted in a namespace that ends with s3fs. Its items are files from cp -p.
group_of_s3fs() { echo files_1; }
require_programs "the part s3fs" s3fs unshare nsenter haproxy

in_mount() { nsenter --mount --target "$S3FS_PID" "$@"; } # command

mount_bucket() {
  serve s3fs unshare --mount s3fs s3fs "$APP/mount" -f -o "url=$S3_URL,use_path_request_style,passwd_file=$APP/key"
  S3FS_PID=$LAST_PID
  await "the bucket is mounted" in_mount mountpoint "$APP/mount"
}

start_s3fs() {
  create_bucket s3fs
  mkdir "$APP/mount" "$APP/files"
  (umask 077 && echo "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" > "$APP/key")
  mount_bucket
}

write_s3fs() { head -c 300000 /dev/urandom > "$APP/files/$1" && in_mount cp -p "$APP/files/$1" "$APP/mount/" && sleep 0.2; }

read_s3fs() {
  local file
  for file in "$APP"/files/*; do ! in_mount cmp -s "$file" "$APP/mount/${file##*/}" || echo "${file##*/}"; done
}

finish_s3fs() {
  stop_server "$S3FS_PID" KILL
  mount_bucket
  await "a new mount has all files" finds_all_items s3fs
  echo "A new mount of s3fs $(s3fs --version | grep -o 'V[0-9.]*' | head -n 1) has all files."
}
