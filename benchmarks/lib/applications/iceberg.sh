# shellcheck shell=bash
# A table of Iceberg, whose files are objects. Its items are rows, each in its own commit.
group_of_iceberg() { echo files_1; }
require_programs "the part iceberg" haproxy

start_iceberg() {
  prepare_java iceberg
  create_bucket iceberg
}

write_iceberg() { "${APP_COMMAND[@]}" Rows "$S3_URL" "$APP/catalog.db" "$1"; }

read_iceberg() { "${APP_COMMAND[@]}" Rows "$S3_URL" "$APP/catalog.db"; }

finish_iceberg() { echo "Iceberg $(version_of iceberg-core) reads all rows."; }
