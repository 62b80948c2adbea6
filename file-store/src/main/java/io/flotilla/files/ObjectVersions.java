package io.flotilla.files;

import io.flotilla.files.namespace.Amendment;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceCommand.VersionDeletion;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.rules.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The calls that name versions. In a bucket without versioning, each object is the version {@link VersionId#NULL}.
 * Calls block and throw as those of the {@link ObjectStore} do. Thread-safe.
 */
public final class ObjectVersions {
  private final ObjectStore store;
  private final NamespaceCalls calls;

  ObjectVersions(ObjectStore store, NamespaceCalls calls) {
    this.store = store;
    this.calls = calls;
  }

  /** Begin to read an object within a few seconds. */
  public NamespaceReply.Lookup find(NamespaceQuery.GetVersion query) {
    return NamespaceCalls.orBelowItsLevel(() -> calls.ask(query, NamespaceReply.Lookup.class), () -> {
      if (query.id().filter(id -> !id.isNull()).isPresent()) {
        throw Refusal.NO_SUCH_VERSION.because("%s has no version %s", query.name(), query.id().get());
      }
      return NamespaceReply.FoundVersion.plain(store.find(query.name()));
    });
  }

  /** Each page shows one moment. See {@link NamespaceQuery.ListVersions}. */
  public NamespaceReply.VersionPage list(Listing listing, Optional<VersionId> afterId) {
    return NamespaceCalls.orBelowItsLevel(
        () -> calls.ask(new NamespaceQuery.ListVersions(listing, afterId), NamespaceReply.VersionPage.class), () -> {
          NamespaceReply.ObjectPage page = store.list(listing);
          return new NamespaceReply.VersionPage(
              page.objects().stream().map(object -> new NamespaceReply.ListedVersion(object, VersionId.NULL, true, false))
                  .toList(),
              page.commonPrefixes(), page.next());
        });
  }

  /** Takes up to 1,000 deletions in one step. Without a condition, a missing key or version is no error. */
  public List<NamespaceReply.Removal> delete(List<VersionDeletion> deletions, boolean bypassesGovernance) {
    Supplier<List<NamespaceReply.Removal>> ofKeys = () ->
        store.delete(deletions.stream().map(VersionDeletion::deletion).toList());
    if (deletions.stream().allMatch(deletion -> deletion.id().isEmpty())) {
      return ofKeys.get();
    }
    Supplier<List<NamespaceReply.Removal>> ofVersions = () -> calls.change(
        new NamespaceCommand.DeleteVersions(deletions, bypassesGovernance), deletions.stream().map(each -> each.deletion().condition()),
        "delete " + deletions, NamespaceReply.Removed.class).removals();
    boolean areNull = deletions.stream().allMatch(deletion -> deletion.id().orElse(VersionId.NULL).isNull());
    return areNull ? NamespaceCalls.orBelowItsLevel(ofVersions, ofKeys) : ofVersions.get();
  }

  /** Adds a copy of the version, with its headers and tags, but without its retention or legal hold. Needs level 4. */
  public NamespaceReply.Stored restore(ObjectName name, NamespaceReply.FoundVersion old, Condition condition) {
    ObjectInfo info = old.info();
    NamespaceCommand.Copy copy = new NamespaceCommand.Copy(name, info.version(), info.etag(), name, info.headers(), condition);
    return calls.change(new NamespaceCommand.RestoreVersion(copy, old.traits().tags()), "restore " + name + info.version(),
        NamespaceReply.Stored.class);
  }

  /** Without an id, it changes the current version. Returns the id of the changed one. */
  public VersionId amend(ObjectName name, Optional<VersionId> id, Amendment amendment) {
    return calls.change(new NamespaceCommand.Amend(name, id, amendment), "amend " + name + id, NamespaceReply.Stored.class).id();
  }
}
