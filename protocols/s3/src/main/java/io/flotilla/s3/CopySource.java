package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.namespace.TableReply;
import io.flotilla.s3.wire.ReadConditions;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import java.time.Instant;
import java.util.Set;

/** The version that a copy reads. */
record CopySource(ObjectName name, TableReply.Found found) {
  static final String HEADER = "x-amz-copy-source";

  /** Checks the permission and the conditions for the source. */
  static CopySource find(S3Request request, ObjectStore store) {
    String path = request.headers().get(HEADER).orElseThrow();
    S3Target source = parse(path);
    // Otherwise the source "a?b", with its question mark not encoded, would copy the object "a".
    if (source.key().isEmpty() || (path.contains("?") && !source.query().keySet().equals(Set.of("versionId")))) {
      throw S3Error.INVALID_ARGUMENT.forValue(HEADER, path, "bucket/key, percent-encoded");
    }
    ObjectName name = request.access().readableObject(source);
    CopySource found = new CopySource(name, versionOf(name, store));
    found.check(ReadConditions.from(condition -> request.headers().get(HEADER + "-" + condition)));
    return found;
  }

  private static TableReply.Found versionOf(ObjectName name, ObjectStore store) {
    try {
      return store.find(name);
    } catch (StoreException refusal) {
      throw ErrorElements.about(StoreErrors.of(refusal), name.bucket(), name.key());
    }
  }

  /** As at AWS, a plus is a space here. Clients such as s5cmd encode the source like a query. */
  static S3Target parse(String header) {
    return S3Target.parse((header.startsWith("/") ? header : "/" + header).replace("+", "%20"));
  }

  ObjectInfo info() {
    return found.object().info();
  }

  boolean hasChecksum(String algorithm) {
    return info().checksum().filter(checksum -> checksum.algorithm().equalsIgnoreCase(algorithm)).isPresent();
  }

  private void check(ReadConditions conditions) {
    Instant modified = Instant.ofEpochMilli(info().modifiedMillis());
    if (conditions.fails(info().etag(), modified) || conditions.isNotModified(info().etag(), modified)) {
      throw S3Error.PRECONDITION_FAILED.because("The source " + name + " does not meet the request's condition")
          .with("Condition", HEADER + "-" + conditions.nameOfFailed(info().etag(), modified));
    }
  }
}
