package io.flotilla.files.namespace;

import io.flotilla.files.namespace.History.KeptVersion;
import io.flotilla.files.namespace.Version.StoredVersion;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands that put, copy, amend and delete objects. */
record Writes(Buckets buckets, Versions versions, Settings settings, Chunks chunks, Reads reads) {
  private static final Duration RETRY_WINDOW = Duration.ofHours(1);

  NamespaceReply.Stored put(NamespaceCommand.Put put, Traits traits, List<PartSummary> parts, Moment now) {
    long top = buckets.folderToChange(put.name().bucket());
    buckets.check(put.name(), put.condition());
    settings.checkLockable(top, traits);
    Content content = put.content();
    if (!now.room().takesVersion(versions, top, put.name().key(), content.sizeBytes())) {
      return written(top, put.name().key(), versionOfEarlierAttempt(top, put, traits, now).orElseThrow(now.room()::refusal));
    }
    chunks.name(content.pieces(), now);
    ObjectInfo info =
        new ObjectInfo(now.index(), content.sizeBytes(), now.wallMillis(), content.etag(), content.checksum(),
            put.headers());
    StoredVersion version = versions.newVersion(top, new StoredObject(info, content.pieces(), 0), traits, parts, now);
    versions.put(top, put.name().key(), version, now);
    return written(top, put.name().key(), version);
  }

  /** A first attempt leaves no outcome, so a retry usually adds a second version. Without room for it, the equal one will do. */
  private Optional<StoredVersion> versionOfEarlierAttempt(long top, NamespaceCommand.Put put, Traits traits, Moment now) {
    if (!now.isRetry()) {
      return Optional.empty();
    }
    return versions.current.find(top, put.name().key())
        .filter(current -> now.wallMillis() - current.modifiedMillis() < RETRY_WINDOW.toMillis())
        .filter(current -> current.info().etag().equals(put.content().etag()) && current.info().headers().equals(put.headers()))
        .filter(current -> current.traits().equals(traits.withRetention(traits.retention().or(current.traits()::retention))));
  }

  /** Nodes of level 2 know only the plain reply. Their buckets have no settings. */
  private NamespaceReply.Stored written(long top, String key, StoredVersion version) {
    Optional<Lifecycle.Expiry> expiry = reads.expiryOf(top, key, version);
    return version.hasId() || expiry.isPresent()
        ? new NamespaceReply.WrittenVersion(version.info(), version.id(), expiry) : new NamespaceReply.Written(version.info());
  }

  /** The reply to a write that is repeated. */
  NamespaceReply writtenEarlier(ObjectName name, ObjectInfo info) {
    long top = buckets.folderOf(name.bucket());
    boolean hasId = versions.withSequence(top, name.key(), info.version()).map(kept -> kept.version().hasId())
        .orElse(settings.isVersioningEnabled(top));
    return hasId ? new NamespaceReply.WrittenVersion(info, new VersionId(info.version()), Optional.empty())
        : new NamespaceReply.Written(info);
  }

  NamespaceReply copy(NamespaceCommand.Copy copy, boolean isOfAnyVersion, Traits traits, Moment now) {
    StoredVersion source = isOfAnyVersion ? anyVersionOf(copy) : reads.object(copy.source());
    if (source.sequence() != copy.sourceVersion() || !source.info().etag().equals(copy.sourceEtag())) {
      throw changed(copy);
    }
    Content content = new Content(source.pieces(), source.info().etag(), source.info().checksum());
    return put(new NamespaceCommand.Put(copy.target(), content, copy.headers(), copy.condition()), traits, source.parts(), now);
  }

  NamespaceReply restore(NamespaceCommand.RestoreVersion restore, Moment now) {
    String bucket = restore.copy().target().bucket();
    if (!settings.isVersioningEnabled(buckets.folderOf(bucket))) {
      throw Refusal.BUCKET_STATE.because("bucket %s: versioning must be enabled. Otherwise a restore could destroy a version", bucket);
    }
    return copy(restore.copy(), true, Traits.NONE.withTags(restore.tags()), now);
  }

  private StoredVersion anyVersionOf(NamespaceCommand.Copy copy) {
    return versions.withSequence(buckets.folderOf(copy.source().bucket()), copy.source().key(), copy.sourceVersion())
        .map(KeptVersion::version).filter(StoredVersion.class::isInstance).map(StoredVersion.class::cast)
        .orElseThrow(() -> changed(copy));
  }

  private static StoreException changed(NamespaceCommand.Copy copy) {
    return Refusal.SOURCE_CHANGED.because("%s has changed", copy.source());
  }

  NamespaceReply delete(List<NamespaceCommand.Deletion> deletions, Moment now) {
    List<NamespaceReply.Removal> removals = delete(new NamespaceCommand.DeleteVersions(
        deletions.stream().map(deletion -> new NamespaceCommand.VersionDeletion(deletion, Optional.empty())).toList(),
            false), now)
        .removals();
    return removals.stream().anyMatch(removal -> removal.marker().isPresent()) ? new NamespaceReply.Removals(removals)
        : new NamespaceReply.Deleted(removals.stream().map(NamespaceReply.Removal::refusal).toList());
  }

  NamespaceReply.Removals delete(NamespaceCommand.DeleteVersions delete, Moment now) {
    delete.deletions().forEach(each -> buckets.folderToChange(each.deletion().name().bucket()));
    List<NamespaceReply.Removal> removals = new ArrayList<>();
    for (NamespaceCommand.VersionDeletion each : delete.deletions()) {
      ObjectName name = each.deletion().name();
      removals.add(buckets.refusalOf(name, each.deletion().condition()).map(NamespaceReply.Removal::refused)
          .orElseGet(() -> delete(name, each.id(), delete.bypassesGovernance(), now)));
    }
    return new NamespaceReply.Removals(removals);
  }

  private NamespaceReply.Removal delete(ObjectName name, Optional<VersionId> id, boolean bypassesGovernance, Moment now) {
    long top = buckets.folderOf(name.bucket());
    if (id.isEmpty()) {
      // A marker that hides no object must fit. Otherwise deletions could add any number of keys to a full quota.
      if (!now.room().takesVersion(versions, top, name.key(), 0) && versions.current.find(top, name.key()).isEmpty()) {
        return new NamespaceReply.Removal(Optional.empty(), Optional.empty());
      }
      return new NamespaceReply.Removal(Optional.empty(), versions.delete(top, name.key(), now).map(Version::id));
    }
    Optional<KeptVersion> kept = versions.find(top, name.key(), id);
    if (kept.isPresent() && !versions.remove(top, name.key(), kept.get(), bypassesGovernance, now)) {
      return NamespaceReply.Removal.refused(Refusal.LOCKED);
    }
    boolean wasMarker = kept.filter(found -> found.version() instanceof Version.DeleteMarker).isPresent();
    return new NamespaceReply.Removal(Optional.empty(), id.filter(_ -> wasMarker));
  }

  NamespaceReply amend(NamespaceCommand.Amend amend, Moment now) {
    ObjectName name = amend.name();
    long top = buckets.folderToChange(name.bucket());
    KeptVersion kept = reads.version(name, amend.id());
    if (!(kept.version() instanceof StoredVersion object)) {
      throw amend.id().isEmpty()
          ? Buckets.missing(name)
          : Refusal.DELETE_MARKER.because("this version of %s is a delete marker", name);
    }
    Traits traits = amended(object.traits(), amend, now);
    settings.checkLockable(top, traits);
    versions.amend(top, name.key(), kept, object.withTraits(traits));
    return new NamespaceReply.WrittenVersion(object.info(), object.id(), Optional.empty());
  }

  private static Traits amended(Traits traits, NamespaceCommand.Amend amend, Moment now) {
    return switch (amend.amendment()) {
      case Amendment.SetTags(var tags) -> traits.withTags(tags);
      case Amendment.SetLegalHold(boolean isOn) -> traits.withLegalHold(isOn);
      case Amendment.SetRetention(var next, boolean bypassesGovernance) -> {
        Optional<RetentionPeriod> binding =
            traits.retention().filter(period -> period.binds(now.dateMillis(), bypassesGovernance));
        if (binding.isPresent() && next.filter(binding.get()::isExtendedBy).isEmpty()) {
          throw Refusal.LOCKED.because("the retention of %s can only be extended", amend.name());
        }
        yield traits.withRetention(next);
      }
    };
  }
}
