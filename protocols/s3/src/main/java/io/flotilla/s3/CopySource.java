package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.rules.VersionId;
import io.flotilla.s3.wire.ReadConditions;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.S3Target;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** The version that a copy reads. With {@code mayBeOld}, the request has named it by its id. */
record CopySource(ObjectName name, NamespaceReply.FoundVersion version, boolean mayBeOld) {
  static final String HEADER = "x-amz-copy-source";

  /** Checks the permission and the conditions for the source. */
  static CopySource find(S3Request request, ObjectStore store, S3Reply reply) {
    String path = request.headers().get(HEADER).orElseThrow();
    S3Target source = parse(path);
    // Otherwise the source "a?b", with its question mark not encoded, would copy the object "a".
    if (source.key().isEmpty() || (path.contains("?") && !source.query().keySet().equals(Set.of("versionId")))) {
      throw S3Error.INVALID_ARGUMENT.forValue(HEADER, path, "bucket/key, percent-encoded");
    }
    ObjectName name = S3Names.object(source.bucket(), source.key());
    Optional<VersionId> id = source.parameter("versionId").map(S3Names::version);
    NamespaceReply.FoundVersion version = versionOf(new NamespaceQuery.GetVersion(name, id), request.access(), store);
    version.id().ifPresent(known -> reply.add(HEADER + "-version-id", known));
    CopySource found = new CopySource(name, version, id.isPresent() && version.id().isPresent());
    found.check(ReadConditions.from(condition -> request.headers().get(HEADER + "-" + condition)));
    return found;
  }

  private static NamespaceReply.FoundVersion versionOf(NamespaceQuery.GetVersion query, RequestAccess access, ObjectStore store) {
    ObjectName name = query.name();
    try {
      if (access.find(query, store) instanceof NamespaceReply.FoundVersion object) {
        return object;
      }
      throw query.id().isEmpty() ? Refusal.NO_SUCH_KEY.because("%s was deleted", name)
          : S3Error.INVALID_REQUEST.because("The source of a copy must not be a delete marker");
    } catch (StoreException refusal) {
      S3Exception error = ErrorElements.about(StoreErrors.of(refusal), name.bucket(), name.key());
      throw refusal.refusal() == Refusal.NO_SUCH_VERSION
          ? error.with("Key", name.key()).with("VersionId", query.id().orElseThrow())
          : error;
    }
  }

  /** As at AWS, a plus is a space here. Clients such as s5cmd encode the source like a query. */
  static S3Target parse(String header) {
    return S3Target.parse((header.startsWith("/") ? header : "/" + header).replace("+", "%20"));
  }

  ObjectInfo info() {
    return version.info();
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
