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
import io.flotilla.files.rules.VersionId;
import java.util.List;
import java.util.Optional;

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
    return calls.ask(query, NamespaceReply.Lookup.class);
  }

  /** Each page shows one moment. See {@link NamespaceQuery.ListVersions}. */
  public NamespaceReply.VersionPage list(Listing listing, Optional<VersionId> afterId) {
    return calls.ask(new NamespaceQuery.ListVersions(listing, afterId), NamespaceReply.VersionPage.class);
  }

  /** Takes up to 1,000 deletions in one step. Without a condition, a missing key or version is no error. */
  public List<NamespaceReply.Removal> delete(List<VersionDeletion> deletions, boolean bypassesGovernance) {
    if (deletions.stream().allMatch(deletion -> deletion.id().isEmpty())) {
      return store.delete(deletions.stream().map(VersionDeletion::deletion).toList());
    }
    return calls.change(new NamespaceCommand.DeleteVersions(deletions, bypassesGovernance),
        deletions.stream().map(each -> each.deletion().condition()), "delete " + deletions, NamespaceReply.Removed.class).removals();
  }

  /** Adds a copy of the version, with its headers and tags, but without its retention or legal hold. */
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
