# shellcheck shell=bash
# OpenTofu keeps its state and its lock in a bucket. Each run adds a resource.
group_of_opentofu() { echo files_1; }
require_programs "the part opentofu" tofu python3 haproxy

run_tofu() { AWS_ENDPOINT_URL_S3=${TOFU_URL:-$S3_URL} HOME=$APP tofu "-chdir=$APP" "$@" -no-color; } # command, options

start_opentofu() {
  create_bucket opentofu
  cat > "$APP/main.tf" << END
terraform {
  backend "s3" {
    bucket = "opentofu"
    key = "state"
    use_path_style = true
    use_lockfile = true
    skip_credentials_validation = true
    skip_requesting_account_id = true
    skip_metadata_api_check = true
  }
}
END
  quietly run_tofu init
}

write_opentofu() {
  echo "resource \"terraform_data\" \"item_$1\" {}" > "$APP/item_$1.tf"
  run_tofu apply -auto-approve -input=false
}

read_opentofu() { run_tofu state list | sed 's/.*_//'; }

finish_opentofu() {
  serve proxy python3 "$ROOT/benchmarks/lib/applications/lose_response.py" "$APP_PORT" "$BALANCER_PORT"
  await "the proxy answers" curl -sf "http://127.0.0.1:$APP_PORT/minio/health/live"
  TOFU_URL=http://127.0.0.1:$APP_PORT quietly write_opentofu 0
  grep -q 'lost.* 200' "$WORK/proxy.log" || fail "the proxy has lost no response"
  quietly write_opentofu 0
  echo "$(tofu version | head -n 1) has got and released its lock, although the response was lost."
}
