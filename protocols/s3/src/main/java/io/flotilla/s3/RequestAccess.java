package io.flotilla.s3;

import io.flotilla.files.namespace.FolderName;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Gives a call the names in its request, but only valid ones that the caller may use.
 *
 * @param audit gets the resource of each denial
 */
record RequestAccess(String caller, S3Permissions permissions, S3Target target, BiConsumer<String, S3Error> audit) {
  String visibleBucket() {
    return bucketIf(permissions.maySee(target.bucket()), "see", "");
  }

  String writableBucket() {
    return bucketIf(permissions.mayCreateOrDelete(target.bucket()), "write all of", "");
  }

  String listableBucket(String prefix) {
    return bucketIf(permissions.mayRead(target.bucket(), prefix), "list", prefix);
  }

  ObjectName readableObject() {
    return readableObject(target);
  }

  ObjectName readableObject(S3Target object) {
    ObjectName name = S3Names.object(object.bucket(), object.key(), object.parameter("versionId"));
    require(permissions.mayRead(name.bucket(), name.key()), "read", name.bucket(), name.key());
    return name;
  }

  /** The permission for a prefix covers all keys that begin with it. */
  FolderName readableFolder(S3Target folder) {
    if (!folder.key().isEmpty()) {
      return new FolderName(readableObject(folder).bucket(), folder.key());
    }
    String bucket = S3Names.bucket(folder.bucket());
    require(permissions.mayRead(bucket, ""), "read all of", bucket, "");
    return new FolderName(bucket, "");
  }

  ObjectName writableObject() {
    return writableObject(target.key(), target.parameter("versionId"));
  }

  ObjectName writableObject(String key, Optional<String> versionId) {
    ObjectName name = S3Names.object(target.bucket(), key, versionId);
    require(permissions.mayWrite(name.bucket(), key), "write", name.bucket(), key);
    return name;
  }

  private String bucketIf(boolean isAllowed, String action, String prefix) {
    String bucket = S3Names.bucket(target.bucket());
    require(isAllowed, action, bucket, prefix);
    return bucket;
  }

  private void require(boolean isAllowed, String action, String bucket, String key) {
    if (!isAllowed) {
      String url = S3Permissions.urlOf(bucket, key);
      audit.accept(url, S3Error.ACCESS_DENIED);
      throw S3Error.ACCESS_DENIED.because("The name %s may not %s %s".formatted(caller, action, url));
    }
  }
}
