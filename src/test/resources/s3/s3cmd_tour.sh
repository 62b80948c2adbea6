#!/bin/bash
# What people do with s3cmd. The argument is an empty bucket.
set -euxo pipefail
bucket=s3://$1
cat > .s3cfg << END
[default]
access_key = $AWS_ACCESS_KEY_ID
secret_key = $AWS_SECRET_ACCESS_KEY
host_base = ${AWS_ENDPOINT_URL#http://}
host_bucket = ${AWS_ENDPOINT_URL#http://}
use_https = False
multipart_chunk_size_mb = 5
END
bash odd_files.sh

s3cmd mb "$bucket-2"
s3cmd sync in/ "$bucket-2/in/"
[ "$(s3cmd ls --recursive "$bucket-2" | wc -l)" = "$(find in -type f | wc -l)" ]
s3cmd sync "$bucket-2/in/" out/
diff -r in out
s3cmd info "$bucket-2" "$bucket-2/in/plain" | grep "$(md5sum < in/plain | cut -d ' ' -f 1)"
s3cmd multipart "$bucket-2"
s3cmd modify --add-header=Cache-Control:no-cache "$bucket-2/in/a+b"
s3cmd mv "$bucket-2/in/a+b" "$bucket/done"
s3cmd rb --recursive --force "$bucket-2"
