package io.flotilla.files.namespace;

import io.flotilla.files.namespace.Version.StoredVersion;
import io.flotilla.files.rules.Traits;
import io.flotilla.raft.machine.meter.Amount;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Record append. A record's bytes are written like those of any object, so concurrent records land whole, and without padding. */
record Appends(Buckets buckets, Versions versions, Settings settings, Chunks chunks) {

  NamespaceReply append(NamespaceCommand.Append append, Moment now) {
    long folder = buckets.folderToChange(append.name().bucket());
    settings.refuseIfVersioned(folder, "an append");
    buckets.check(append.name(), append.condition());
    Optional<StoredVersion> former = versions.current.find(folder, append.name().key());
    StoredObject before = former.map(StoredVersion::object).orElseGet(
        () -> new StoredObject(new ObjectInfo(now.index(), 0, now.wallMillis(), "", Optional.empty(), append.headers()), List.of(), 0));
    long offset = before.info().sizeBytes();
    if (append.offset().orElse(offset) != offset) {
      throw Refusal.WRONG_OFFSET.because("%s has %s bytes, not %s", append.name(), offset, append.offset().get());
    }
    StoredObject after = extended(before, append.content(), now);
    checkLimits(append, after);
    now.room().throwUnlessFits(new Amount(append.content().sizeBytes(), former.isPresent() ? 0 : 1));
    chunks.name(append.content().pieces(), now);
    Traits traits = former.map(StoredVersion::traits).orElse(Traits.NONE);
    versions.setCurrent(folder, append.name().key(), StoredVersion.plain(after).withTraits(traits));
    return new NamespaceReply.Appended(offset, after.info().sizeBytes(), after.info().etag());
  }

  /** The version stays, because no earlier byte changes. */
  private static StoredObject extended(StoredObject before, Content record, Moment now) {
    ObjectInfo info = before.info();
    int appends = before.appends() + 1;
    String hash = UUID.nameUUIDFromBytes(KeyBytes.of(info.etag() + record.etag())).toString().replace("-", "");
    return new StoredObject(
        new ObjectInfo(info.version(), info.sizeBytes() + record.sizeBytes(), now.wallMillis(), hash + "-" + appends, Optional.empty(), info.headers()),
        Stream.concat(before.pieces().stream(), record.pieces().stream()).toList(), appends);
  }

  private static void checkLimits(NamespaceCommand.Append append, StoredObject after) {
    NamespaceCommand.AppendLimits limits = append.limits();
    if (after.appends() > limits.maxAppends() || after.pieces().size() > limits.maxPieces()) {
      throw Refusal.TOO_MANY_APPENDS.because("%s is full: an object takes at most %s appends and %s pieces; continue with another object",
          append.name(), limits.maxAppends(), limits.maxPieces());
    }
    if (after.info().sizeBytes() > limits.maxObjectBytes()) {
      throw Refusal.TOO_LARGE.because("%s would have more than %s bytes", append.name(), limits.maxObjectBytes());
    }
  }
}
