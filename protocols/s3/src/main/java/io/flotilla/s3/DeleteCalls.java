package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceCommand.Deletion;
import io.flotilla.files.namespace.NamespaceCommand.VersionDeletion;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** DeleteObject and DeleteObjects. */
record DeleteCalls(ObjectStore store) {
  private static final int MAX_DELETIONS = 1000;

  void delete(S3Request request, S3Reply reply) throws IOException {
    VersionDeletion deletion =
        new VersionDeletion(new Deletion(request.access().writableObject(), request.headers().condition()),
            request.versionId());
    NamespaceReply.Removal removal = apply(List.of(deletion), request).getFirst();
    if (removal.refusal().isPresent()) {
      throw errorOf(deletion, removal.refusal().get());
    }
    removal.marker().ifPresent(_ -> reply.add(TraitHeaders.MARKER, true));
    removal.marker().or(deletion::id).ifPresent(id -> reply.add(TraitHeaders.VERSION, id));
    reply.noContent();
  }

  /** A malformed document refuses the whole request. A bad key, or one without permission, gets an error of its own. */
  XmlWriter deleteAll(S3Request request) throws IOException {
    var _ = request.access().visibleBucket();
    XmlElement document = request.body().xml("Delete");
    boolean isQuiet = document.find("Quiet").filter(text -> text.strip().equalsIgnoreCase("true")).isPresent();
    XmlWriter result = XmlWriter.of("DeleteResult");
    List<VersionDeletion> deletions = new ArrayList<>();
    for (XmlElement object : document.requireAll("Object", MAX_DELETIONS)) {
      deletionOf(object, request, result).ifPresent(deletions::add);
    }
    if (deletions.isEmpty()) {
      return result;
    }
    Iterator<NamespaceReply.Removal> removals = apply(deletions, request).iterator();
    for (VersionDeletion deletion : deletions) {
      NamespaceReply.Removal removal = removals.next();
      String key = deletion.deletion().name().key();
      if (removal.refusal().isPresent()) {
        addError(request, result, key, deletion.id(), errorOf(deletion, removal.refusal().get()));
      } else if (!isQuiet) {
        result.begin("Deleted").add("Key", key).addIfPresent("VersionId", deletion.id())
            .addIfPresent("DeleteMarker", removal.marker().map(_ -> true))
            .addIfPresent("DeleteMarkerVersionId", removal.marker()).end();
      }
    }
    return result;
  }

  private List<NamespaceReply.Removal> apply(List<VersionDeletion> deletions, S3Request request) {
    return request.changing(store).versions().delete(deletions, request.bypassesGovernance());
  }

  private static Optional<VersionDeletion> deletionOf(XmlElement object, S3Request request, XmlWriter result) {
    if (object.find("Size").isPresent() || object.find("LastModifiedTime").isPresent()) {
      throw S3Error.NOT_IMPLEMENTED.because("The only condition of a deletion is the ETag");
    }
    String key = object.require("Key");
    Optional<String> versionId = object.find("VersionId").filter(id -> !id.isEmpty());
    Condition condition = object.find("ETag").map(S3Headers::ifMatch).orElse(Condition.NONE);
    try {
      return Optional.of(new VersionDeletion(new Deletion(request.access().writableObject(key), condition),
          versionId.map(S3Names::version)));
    } catch (S3Exception refused) {
      addError(request, result, key, versionId, refused);
      return Optional.empty();
    }
  }

  private static S3Exception errorOf(VersionDeletion deletion, Refusal refusal) {
    ObjectName name = deletion.deletion().name();
    return StoreErrors.of(refusal).because(refusal == Refusal.LOCKED
        ? "This version of %s is protected by object lock".formatted(name)
        : name + " does not meet the request's condition");
  }

  private static void addError(S3Request request, XmlWriter result, String key, Optional<?> versionId, S3Exception refusal) {
    request.refusals().onError(refusal);
    refusal.addTo(result.begin("Error").add("Key", key).addIfPresent("VersionId", versionId)).end();
  }
}
