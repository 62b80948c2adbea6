package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.TableCommand.Deletion;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The calls that put, copy and delete objects. */
record WriteCalls(ObjectStore store) {
  static final String DIRECTIVE = "x-amz-metadata-directive";

  private static final int MAX_DELETIONS = 1000;

  void put(S3Request request, S3Reply reply) throws IOException {
    ObjectName name = request.access().writableObject();
    SortedMap<String, String> headers = request.headers().toStore();
    Condition condition = request.headers().condition();
    ObjectInfo info = request.body().store(store, () -> store.bucket(name.bucket()),
        (draft, checksum) -> store.during(Stamps.attemptOf(request)).put(name, draft, checksum, headers, condition));
    reply.stored(info.etag(), info.checksum());
  }

  XmlWriter copy(S3Request request) {
    ObjectName name = request.access().writableObject();
    String directive = request.headers().get(DIRECTIVE).orElse("COPY");
    CopySource source = CopySource.find(request, store);
    SortedMap<String, String> headers = switch (directive) {
      case "COPY" -> source.info().headers();
      case "REPLACE" -> request.headers().toStore();
      default -> throw S3Error.INVALID_ARGUMENT.forValue(DIRECTIVE, directive, "COPY or REPLACE");
    };
    if (directive.equals("COPY") && source.name().equals(name) && request.headers().get(AcceptedHeaders.STORAGE_CLASS).isEmpty()) {
      throw S3Error.INVALID_REQUEST.forValue(DIRECTIVE, directive, "REPLACE for a copy of an object onto itself");
    }
    request.headers().get(AcceptedHeaders.ALGORITHM).filter(algorithm -> !source.hasChecksum(algorithm)).ifPresent(_ -> {
      throw MisplacedHeaders.refusalOf(AcceptedHeaders.ALGORITHM, "a copy whose source has no checksum of this algorithm");
    });
    ObjectInfo info = store.during(Stamps.attemptOf(request)).copy(source.name(), source.info(), name, headers, request.headers().condition());
    return Elements.addChecksum(Elements.addVersion(XmlWriter.of("CopyObjectResult"), info.modifiedMillis(), info.etag()), info.checksum());
  }

  void delete(S3Request request, S3Reply reply) throws IOException {
    Deletion deletion = new Deletion(request.access().writableObject(), request.headers().condition());
    Optional<Refusal> refusal = store.during(Stamps.attemptOf(request)).delete(List.of(deletion)).getFirst();
    if (refusal.isPresent()) {
      throw errorOf(deletion, refusal.get());
    }
    reply.noContent();
  }

  /** A malformed document refuses the whole request. A bad key, or one without permission, gets an error of its own. */
  XmlWriter deleteAll(S3Request request) throws IOException {
    var _ = request.access().visibleBucket();
    XmlElement document = request.body().xml("Delete");
    boolean isQuiet = document.find("Quiet").filter(text -> text.strip().equalsIgnoreCase("true")).isPresent();
    XmlWriter result = XmlWriter.of("DeleteResult");
    List<Deletion> deletions = new ArrayList<>();
    for (XmlElement object : document.requireAll("Object", MAX_DELETIONS)) {
      deletionOf(object, request.access(), result).ifPresent(deletions::add);
    }
    if (deletions.isEmpty()) {
      return result;
    }
    Iterator<Optional<Refusal>> refusals = store.during(Stamps.attemptOf(request)).delete(deletions).iterator();
    for (Deletion deletion : deletions) {
      Optional<Refusal> refusal = refusals.next();
      if (refusal.isPresent()) {
        addError(result, deletion.name().key(), errorOf(deletion, refusal.get()));
      } else if (!isQuiet) {
        result.begin("Deleted").add("Key", deletion.name().key()).end();
      }
    }
    return result;
  }

  private static Optional<Deletion> deletionOf(XmlElement object, RequestAccess access, XmlWriter result) {
    if (object.find("Size").isPresent() || object.find("LastModifiedTime").isPresent()) {
      throw S3Error.NOT_IMPLEMENTED.because("The only condition of a deletion is the ETag");
    }
    String key = object.require("Key");
    Optional<String> versionId = object.find("VersionId").filter(id -> !id.isEmpty());
    Condition condition = object.find("ETag").map(S3Headers::ifMatch).orElse(Condition.NONE);
    try {
      return Optional.of(new Deletion(access.writableObject(key, versionId), condition));
    } catch (S3Exception refused) {
      addError(result, key, refused);
      return Optional.empty();
    }
  }

  private static S3Exception errorOf(Deletion deletion, Refusal refusal) {
    return StoreErrors.of(refusal).because(deletion.name() + " does not meet the request's condition");
  }

  private static void addError(XmlWriter result, String key, S3Exception refusal) {
    refusal.addTo(result.begin("Error").add("Key", key)).end();
  }
}
