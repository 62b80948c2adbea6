"""What people do with boto3. The argument is an empty bucket."""
import io
import os
import sys
import unittest
from urllib.error import HTTPError
from urllib.request import Request, urlopen

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError

BUCKET = sys.argv.pop()
ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
bucket = boto3.resource("s3", endpoint_url=ENDPOINT).Bucket(BUCKET)
s3 = bucket.meta.client


def read(key, **options):
    return bucket.Object(key).get(**options)["Body"].read()


def tearDownModule():
    bucket.put_object(Key="done")


class Tour(unittest.TestCase):
    def tearDown(self):
        bucket.object_versions.delete()

    def test_odd_keys(self):
        keys = ["a b", "a+b", "a%2Fb", "a//b", "a/", "../a", "/a", "ä🚢", "<&>", "a?b#c", "a\nb"]
        for key in keys:
            bucket.put_object(Key=key, Body=key.encode())
        self.assertEqual([found.key for found in bucket.objects.page_size(3)], sorted(keys))
        self.assertEqual([read(key).decode() for key in keys], keys)

    def test_transfers_in_parts(self):
        data = os.urandom(9 << 20)
        bucket.upload_fileobj(io.BytesIO(data), "large")
        bucket.copy({"Bucket": BUCKET, "Key": "large"}, "copy")
        received = io.BytesIO()
        bucket.download_fileobj("copy", received)
        self.assertTrue(received.getvalue() == data)
        self.assertTrue(bucket.Object("copy").e_tag.endswith('-2"'))
        self.assertEqual(read("large", Range="bytes=-5"), data[-5:])

    def test_conditions_and_errors(self):
        etag = s3.put_object(Bucket=BUCKET, Key="a", Body=b"1", ChecksumAlgorithm="SHA256")["ETag"]
        self.assertEqual(read("a", IfMatch=etag, ChecksumMode="ENABLED"), b"1")
        self.assertRaisesRegex(ClientError, "304", read, "a", IfNoneMatch=etag)
        self.assertRaisesRegex(ClientError, "PreconditionFailed", read, "a", IfMatch='"other"')
        self.assertRaises(s3.exceptions.NoSuchKey, read, "b")
        self.assertRaises(s3.exceptions.NoSuchBucket, s3.put_object, Bucket="missing", Key="a", Body=bytes(9 << 20))

    @unittest.skipUnless(hasattr(s3, "rename_object"), "this boto3 is older than RenameObject")
    def test_append_and_rename(self):
        s3.put_object(Bucket=BUCKET, Key="a b", Body=b"1", WriteOffsetBytes=0)
        appended = s3.put_object(Bucket=BUCKET, Key="a b", Body=b"2", WriteOffsetBytes=1)
        s3.rename_object(Bucket=BUCKET, Key="c", RenameSource="a%20b", SourceIfMatch=appended["ETag"], DestinationIfNoneMatch="*")
        self.assertEqual((read("c"), appended["Size"]), (b"12", 2))

    def test_presigned_urls(self):
        signer = boto3.client("s3", endpoint_url=ENDPOINT, config=Config(signature_version="s3v4"))
        place = {"Bucket": BUCKET, "Key": "a b+ä"}
        urlopen(Request(signer.generate_presigned_url("put_object", place), b"1", method="PUT")).close()
        url = signer.generate_presigned_url("get_object", {**place, "ResponseContentDisposition": "attachment; filename=a"})
        with urlopen(url) as response:
            self.assertEqual((response.read(), response.headers["Content-Disposition"]), (b"1", "attachment; filename=a"))
        self.assertRaisesRegex(HTTPError, "403", urlopen, Request(url, method="DELETE"))


unittest.main()
