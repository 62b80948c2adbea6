"""What people do with boto3. The argument is an empty bucket."""
import io
import os
import sys
import unittest
from datetime import datetime, timedelta, timezone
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


def post(form, content, **changes):
    """Returns the body of the response, also that of a refusal."""
    parts = [f'name="{name}"\r\n\r\n{value}' for name, value in {**form["fields"], **changes}.items()]
    parts.append(f'name="file"; filename="a.txt"\r\n\r\n{content}')
    body = "".join(f"--b\r\nContent-Disposition: form-data; {part}\r\n" for part in parts) + "--b--\r\n"
    try:
        return urlopen(Request(form["url"], body.encode(), {"Content-Type": "multipart/form-data; boundary=b"})).read()
    except HTTPError as refusal:
        return refusal.read()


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

    def test_forms(self):
        signer = boto3.client("s3", endpoint_url=ENDPOINT, config=Config(signature_version="s3v4"))
        tags = "<Tagging><TagSet><Tag><Key>k</Key><Value>v</Value></Tag></TagSet></Tagging>"
        fields = {"Content-Type": "text/plain", "x-amz-meta-from": "form", "tagging": tags, "success_action_status": "201"}
        conditions = [{name: value} for name, value in fields.items()] + [["content-length-range", 2, 5]]
        form = signer.generate_presigned_post(BUCKET, "up/${filename}", fields, conditions)
        self.assertIn(b"<Key>up/a.txt</Key>", post(form, "12345"))
        stored = bucket.Object("up/a.txt")
        self.assertEqual((stored.content_type, stored.metadata), ("text/plain", {"from": "form"}))
        self.assertEqual(s3.get_object_tagging(Bucket=BUCKET, Key="up/a.txt")["TagSet"], [{"Key": "k", "Value": "v"}])
        self.assertIn(b"EntityTooLarge", post(form, "123456"))
        self.assertIn(b"EntityTooSmall", post(form, "1"))
        self.assertIn(b"Policy Condition failed", post(form, "123", key="other"))
        self.assertIn(b"Extra input fields", post(form, "123", acl="private"))
        self.assertIn(b"SignatureDoesNotMatch", post(form, "123", policy="e30="))
        self.assertIn(b"Policy expired", post(signer.generate_presigned_post(BUCKET, "a", ExpiresIn=-9), "123"))
        for name, value, code in (("If-None-Match", "*", b"NotImplemented"), ("x-amz-checksum-crc32", "AAAAAA==", b"BadDigest")):
            self.assertIn(code, post(signer.generate_presigned_post(BUCKET, "up/a.txt", {name: value}, [{name: value}]), "123"))
        self.assertEqual(read("up/a.txt"), b"12345")

    def test_settings_come_back_as_they_were_set(self):
        rules = [
            {"ID": "a", "Prefix": "tmp/", "Status": "Disabled", "Expiration": {"Days": 3}},
            {"ID": "b", "Filter": {"Tag": {"Key": "k", "Value": "v"}}, "Status": "Enabled",
             "NoncurrentVersionExpiration": {"NoncurrentDays": 2, "NewerNoncurrentVersions": 5}}]
        bucket.LifecycleConfiguration().put(LifecycleConfiguration={"Rules": rules})
        self.assertEqual(bucket.LifecycleConfiguration().rules, rules)
        cors = [{"AllowedOrigins": ["*"], "AllowedMethods": ["GET", "HEAD"], "MaxAgeSeconds": 5}]
        bucket.Cors().put(CORSConfiguration={"CORSRules": cors})
        self.assertEqual(bucket.Cors().cors_rules, cors)
        bucket.Tagging().put(Tagging={"TagSet": [{"Key": "team", "Value": "ä"}]})
        self.assertEqual(bucket.Tagging().tag_set, [{"Key": "team", "Value": "ä"}])
        for setting in (bucket.LifecycleConfiguration(), bucket.Cors(), bucket.Tagging()):
            setting.delete()
            self.assertRaisesRegex(ClientError, "NoSuch", setting.load)

    def test_versions_and_locks(self):
        safe = boto3.resource("s3", endpoint_url=ENDPOINT).create_bucket(Bucket=BUCKET + "-safe", ObjectLockEnabledForBucket=True)
        until = datetime.now(timezone.utc).replace(microsecond=0) + timedelta(days=1)
        old = safe.put_object(Key="a", Body=b"old", ObjectLockMode="COMPLIANCE", ObjectLockRetainUntilDate=until).version_id
        safe.upload_fileobj(io.BytesIO(bytes(9 << 20)), "a", {"ChecksumAlgorithm": "CRC32"})
        parts = s3.get_object_attributes(Bucket=safe.name, Key="a", ObjectAttributes=["ObjectParts"])["ObjectParts"]
        self.assertEqual([part["Size"] for part in parts["Parts"]], [8 << 20, 1 << 20])
        safe.Object("a").delete()
        self.assertEqual([error["VersionId"] for error in safe.object_versions.delete()[0]["Errors"]], [old])
        self.assertEqual((safe.Versioning().status, safe.Object("a").object_lock_retain_until_date), ("Enabled", until))


unittest.main()
