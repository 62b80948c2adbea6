package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Amendment;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.Traits;
import io.flotilla.s3.documents.LockDocuments;
import io.flotilla.s3.documents.TagDocument;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** The calls for the tags, the retention and the legal hold of a version. */
record TraitCalls(ObjectStore store) {
  XmlWriter tags(S3Request request, S3Reply reply) {
    return TagDocument.write(WantedVersion.find(request, store, reply).traits().tags());
  }

  void putTags(S3Request request, S3Reply reply) throws IOException {
    ObjectName name = request.access().writableObject();
    amend(name, new Amendment.SetTags(TagDocument.read(request.body().xml(TagDocument.ROOT),
        TagDocument.MAX_OF_OBJECT)), request, reply);
    reply.send(reply.head(S3Reply.OK));
  }

  void deleteTags(S3Request request, S3Reply reply) throws IOException {
    amend(request.access().writableObject(), new Amendment.SetTags(Traits.NONE.tags()), request, reply);
    reply.noContent();
  }

  XmlWriter retention(S3Request request, S3Reply reply) {
    return WantedVersion.find(request, store, reply).traits().retention().map(LockDocuments::write)
        .orElseThrow(() -> lacks(request, "retention"));
  }

  void putRetention(S3Request request, S3Reply reply) throws IOException {
    ObjectName name = request.access().writableObject();
    Optional<RetentionPeriod> period =
        LockDocuments.readRetention(request.body().xml(LockDocuments.RETENTION), Instant.now());
    amend(name, new Amendment.SetRetention(period, request.bypassesGovernance()), request, reply);
    reply.send(reply.head(S3Reply.OK));
  }

  XmlWriter legalHold(S3Request request, S3Reply reply) {
    return WantedVersion.find(request, store, reply).traits().legalHold().map(LockDocuments::writeLegalHold)
        .orElseThrow(() -> lacks(request, "legal hold"));
  }

  /** Only an admin ends a hold. Otherwise a stolen key of a writer could end it, and destroy the version. */
  void putLegalHold(S3Request request, S3Reply reply) throws IOException {
    ObjectName name = request.access().writableObject();
    boolean isOn = LockDocuments.readLegalHold(request.body().xml(LockDocuments.LEGAL_HOLD));
    if (!isOn) {
      request.access().requireAdmin("end the legal hold of", name);
    }
    amend(name, new Amendment.SetLegalHold(isOn), request, reply);
    reply.send(reply.head(S3Reply.OK));
  }

  private void amend(ObjectName name, Amendment amendment, S3Request request, S3Reply reply) {
    TraitHeaders.addUnlessNull(reply,
        request.changing(store).versions().amend(name, request.versionId(), amendment));
  }

  private S3Exception lacks(S3Request request, String trait) {
    return store.settings().find(request.target().bucket(), BucketSetting.SettingKind.OBJECT_LOCK, BucketSetting.class)
        .isEmpty()
        ? S3Error.INVALID_REQUEST.because("The bucket has no object lock")
        : S3Error.NO_SUCH_OBJECT_LOCK_CONFIGURATION.because("The version has no " + trait);
  }
}
