"""Reports each difference between the current objects of two buckets: content, stored headers, tags and locks. It changes nothing.

The exit status is 0 if the buckets are equal, 1 if they differ, and 2 if the comparison has failed."""
import argparse
import configparser
import hashlib
import sys
from multiprocessing.pool import ThreadPool
from urllib.parse import urlsplit

import boto3
from botocore.exceptions import BotoCoreError, ClientError

HEADERS = {"cache-control", "content-disposition", "content-encoding", "content-language", "content-type", "expires"}
THREADS = 8


class Failure(Exception):
    """The comparison cannot continue."""


class Bucket:
    def __init__(self, url, key):
        parts = urlsplit(url)
        self.url, self.name = url, parts.path.strip("/")
        if parts.scheme not in ("http", "https") or not parts.netloc or not self.name or "/" in self.name:
            raise Failure(f"{url}: must be an endpoint and a bucket, such as http://127.0.0.1:9000/shop")
        self.s3 = boto3.client("s3", endpoint_url=f"{parts.scheme}://{parts.netloc}", **key)

    def keys(self):
        pages = self.s3.get_paginator("list_objects_v2").paginate(Bucket=self.name)
        return {entry["Key"] for page in pages for entry in page.get("Contents", [])}

    def describe(self, key):
        """Returns the object's ETag, and the properties that a copy must keep."""
        head = self.s3.head_object(Bucket=self.name, Key=key)
        tags = self.s3.get_object_tagging(Bucket=self.name, Key=key)["TagSet"]
        until = head.get("ObjectLockRetainUntilDate")
        return head["ETag"], {
            **{name: value for name, value in head["ResponseMetadata"]["HTTPHeaders"].items()
               if name in HEADERS or name.startswith("x-amz-meta-")},
            **{f"tag {tag['Key']!r}": tag["Value"] for tag in tags},
            # mc drops the fraction of a second.
            "retention": until and f"{head['ObjectLockMode']} until {until.isoformat(timespec='seconds')}",
            "legal hold": "ON" if head.get("ObjectLockLegalHoldStatus") == "ON" else None,
        }

    def sha256(self, key):
        digest = hashlib.sha256()
        for chunk in self.s3.get_object(Bucket=self.name, Key=key)["Body"].iter_chunks(1 << 20):
            digest.update(chunk)
        return digest.digest()


def ask(bucket, question, *arguments):
    """Names the bucket and the object in an error, which boto3 does not."""
    try:
        return question(bucket, *arguments)
    except (BotoCoreError, ClientError) as error:
        raise Failure(f"{'/'.join([bucket.url, *arguments])}: {error}") from error


def show(value):
    return "none" if value is None else repr(value)


def differences(old, new, key):
    (old_etag, before), (new_etag, after) = ask(old, Bucket.describe, key), ask(new, Bucket.describe, key)
    found = [f"{key!r}: {name} is {show(before.get(name))} in OLD, and {show(after.get(name))} in NEW"
             for name in sorted(before.keys() | after.keys()) if before.get(name) != after.get(name)]
    # Equal content has different ETags if it was uploaded in different parts.
    if old_etag != new_etag and ask(old, Bucket.sha256, key) != ask(new, Bucket.sha256, key):
        found.append(f"{key!r}: the content differs")
    return found


def compare(old, new):
    """Yields a line for each difference. It does not merge the listings, because it must not depend on their order."""
    old_keys, new_keys = ask(old, Bucket.keys), ask(new, Bucket.keys)
    yield from (f"{key!r}: only in OLD" for key in sorted(old_keys - new_keys))
    yield from (f"{key!r}: only in NEW" for key in sorted(new_keys - old_keys))
    with ThreadPool(THREADS) as pool:
        for found in pool.imap(lambda key: differences(old, new, key), sorted(old_keys & new_keys)):
            yield from found


def read_key(path):
    file = configparser.ConfigParser(interpolation=None)
    try:
        file.read(path, encoding="utf-8")
        return {name: file["default"][name] for name in ("aws_access_key_id", "aws_secret_access_key")}
    except (configparser.Error, KeyError, UnicodeError):  # The parser's message could quote the secret.
        raise Failure(f"{path}: must be a readable file with [default], aws_access_key_id and aws_secret_access_key") from None


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("credentials", metavar="CREDENTIALS", help="a file with an S3 key that may read both buckets")
    parser.add_argument("old", metavar="OLD", help="an endpoint and a bucket, such as http://127.0.0.1:9000/shop")
    parser.add_argument("new", metavar="NEW", help="the same for the copy")
    arguments = parser.parse_args()
    count = 0
    try:
        key = read_key(arguments.credentials)
        for count, line in enumerate(compare(Bucket(arguments.old, key), Bucket(arguments.new, key)), 1):
            print(line)
    except (Failure, ValueError) as failure:  # ValueError: a malformed URL
        print(failure, file=sys.stderr)
        return 2
    print(f"Differences: {count}")
    return 1 if count else 0


if __name__ == "__main__":
    sys.exit(main())
