package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.FolderName;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.S3Target;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Gives a call the names in its request, but only valid ones that the caller may use.
 *
 * @param caller empty for a request without a signature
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

  private ObjectName readableObject(S3Target object) {
    ObjectName name = S3Names.object(object.bucket(), object.key());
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
    return writableObject(target.key());
  }

  ObjectName writableObject(String key) {
    ObjectName name = S3Names.object(target.bucket(), key);
    require(permissions.mayWrite(name.bucket(), key), "write", name.bucket(), key);
    return name;
  }

  boolean isAdmin() {
    return permissions.permissions().admin();
  }

  void requireAdmin(String action, ObjectName name) {
    require(isAdmin(), action, name.bucket(), name.key());
  }

  // A caller without the permission gets what the bucket's policy gives to everybody.

  NamespaceReply.Lookup find(NamespaceQuery.GetVersion query, ObjectStore store) {
    ObjectName name = query.name();
    return ask(permissions.mayRead(name.bucket(), name.key()) ? store : store.asStranger(),
        allowed -> allowed.versions().find(query), "read", name.bucket(), name.key());
  }

  NamespaceReply.ObjectPage list(Listing listing, ObjectStore store) {
    return ask(permissions.mayRead(listing.bucket(), listing.prefix()) ? store : store.asStranger(),
        allowed -> allowed.list(listing), "list", listing.bucket(), listing.prefix());
  }

  NamespaceReply.Bucket see(ObjectStore store) {
    String bucket = S3Names.bucket(target.bucket());
    return ask(permissions.maySee(bucket) ? store : store.asStranger(), allowed -> allowed.bucket(bucket), "see",
        bucket, "");
  }

  private <T> T ask(ObjectStore store, Function<ObjectStore, T> query, String action, String bucket, String key) {
    try {
      return query.apply(store);
    } catch (StoreException failure) {
      require(failure.refusal() != Refusal.NOT_PUBLIC, action, bucket, key);
      throw failure;
    }
  }

  private String bucketIf(boolean isAllowed, String action, String prefix) {
    String bucket = S3Names.bucket(target.bucket());
    require(isAllowed, action, bucket, prefix);
    return bucket;
  }

  private void require(boolean isAllowed, String action, String bucket, String key) {
    if (!isAllowed) {
      throw denial(action, bucket, key);
    }
  }

  S3Exception denial(String action, String bucket, String key) {
    String url = S3Permissions.urlOf(bucket, key);
    audit.accept(url, S3Error.ACCESS_DENIED);
    return S3Error.ACCESS_DENIED.because(isAnonymous()
        ? "The request must be signed with an S3 key, because no policy lets everybody %s %s".formatted(action, url)
        : "The user %s may not %s %s".formatted(caller, action, url));
  }

  boolean isAnonymous() {
    return caller.isEmpty();
  }
}
