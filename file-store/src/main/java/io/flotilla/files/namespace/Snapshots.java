package io.flotilla.files.namespace;

import io.flotilla.files.namespace.NamespaceCommand.BeginSnapshot;
import io.flotilla.files.namespace.Rows.Row;
import io.flotilla.files.namespace.Version.StoredVersion;
import io.flotilla.files.rules.Traits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Copies of a folder at one moment, which share all pieces. One command must not stall the group, so each alarm copies some names
 * into a hidden folder, which is linked at the end. Meanwhile both buckets refuse changes. A copy that does not fit is undone.
 * Only current versions are copied. They keep their tags, but have the locks of new versions in the target's bucket.
 */
final class Snapshots {
  private static final int ROW_BYTES = 2_000;

  /** So many names are read at once. Each of them may have 10,000 pieces. */
  private static final int SIBLINGS = 32;

  /**
   * A snapshot in progress. Its id is the index of the entry that began it.
   *
   * @param next the lowest key that is not copied yet, below the source
   * @param failure present while the copy is undone
   */
  record Running(long id, BeginSnapshot request, long sourceFolder, Names.Folder hidden, byte[] next, long objects,
      Optional<NamespaceReply.Refused> failure) {

    Running after(byte[] key) {
      return new Running(id, request, sourceFolder, hidden.withKeyOf(key.length), KeyBytes.after(key), objects + 1, failure);
    }

    Running failed(Refusal refusal, String reason) {
      return new Running(id, request, sourceFolder, hidden, next, objects,
          Optional.of(new NamespaceReply.Refused(refusal, "%s was not created: %s".formatted(request.target(), reason))));
    }
  }

  /** Kept for the node that waits for it. */
  record Outcome(long objects, Optional<NamespaceReply.Refused> failure, long endMillis) {}

  final Rows<Running> running = new Rows<>(_ -> ROW_BYTES, _ -> Rows.AT_ONCE);
  final Rows<Outcome> outcomes = new Rows<>(_ -> ROW_BYTES, Outcome::endMillis);
  private final FolderIds ids;
  private final Versions versions;
  private final Names<StoredVersion> names;
  private final Chunks chunks;
  private final Buckets buckets;
  private final LongSupplier namespaceBytes;

  Snapshots(FolderIds ids, Versions versions, Chunks chunks, Buckets buckets, LongSupplier namespaceBytes) {
    this.ids = ids;
    this.versions = versions;
    this.names = versions.current;
    this.chunks = chunks;
    this.buckets = buckets;
    this.namespaceBytes = namespaceBytes;
  }

  NamespaceReply begin(BeginSnapshot request, Moment now) {
    FolderName source = request.source();
    long top = buckets.folderToChange(source.bucket());
    if (!source.isValid() || !request.target().isFolder()) {
      throw Refusal.INVALID_TARGET.because("%s and %s: both must end with a slash", source, request.target());
    }
    buckets.checkNewFolder(request.target());
    long folder = (source.prefix().isEmpty() ? Optional.of(top) : names.folder(top, source.prefix()).map(Names.Folder::id))
        .filter(id -> !names.isEmpty(id)).orElseThrow(() -> Refusal.NO_SUCH_KEY.because("%s has no objects", source));
    now.room().throwUnlessFolderFits();
    copy(new Running(now.index(), request, folder, new Names.Folder(ids.next(), 0), KeyBytes.NONE, 0,
        Optional.empty()), now);
    return new NamespaceReply.SnapshotState(now.index(), Optional.empty());
  }

  /** Continues the oldest snapshot. */
  void onAlarm(Moment now) {
    running.first(KeyBytes.NONE, KeyBytes.NONE).map(Row::value).ifPresent(snapshot -> {
      if (snapshot.failure.isPresent()) {
        undo(snapshot, now);
      } else {
        copy(snapshot, now);
      }
    });
    outcomes.due(now.timeMillis()).forEach(row -> outcomes.remove(row.key()));
  }

  private void copy(Running start, Moment now) {
    Running snapshot = start;
    long target = buckets.folderOf(start.request.target().bucket());
    Optional<Row<StoredVersion>> next = names.ceiling(start.sourceFolder, start.next);
    int maxWork = versions.canBeginRetention(target, now) ? start.request.limits().namesPerStep() : 0;
    for (int work = 0; work < maxWork && next.isPresent(); ) {
      List<Row<StoredVersion>> copies = new ArrayList<>();
      for (Row<StoredVersion> row : names.siblingsFrom(start.sourceFolder, next.get().key(), SIBLINGS)) {
        if (work < maxWork) {
          copies.add(new Row<>(row.key(), copyOf(row.value(), target, now)));
          work += workOf(row.value());
          snapshot = snapshot.after(row.key());
        }
      }
      versions.addSiblings(snapshot.hidden.id(), copies);
      next = names.ceiling(snapshot.sourceFolder, snapshot.next);
    }
    snapshot = checked(snapshot);
    if (next.isPresent() || snapshot.failure.isPresent()) {
      keep(snapshot);
    } else {
      names.link(target, snapshot.request.target().key(), snapshot.hidden);
      versions.meters.onFolderLinked(snapshot.request.target());
      end(snapshot, now);
    }
  }

  private StoredVersion copyOf(StoredVersion object, long target, Moment now) {
    chunks.name(object.pieces(), now);
    StoredVersion copy =
        versions.newVersion(target, object.object(), Traits.NONE.withTags(object.traits().tags()), object.parts(), now);
    return now.level() < Namespace.LEVEL_ON_DISK ? copy : copy.copiedAt(now.wallMillis());
  }

  /** Each piece costs as much as a name. */
  private static int workOf(StoredVersion object) {
    return Math.max(1, object.pieces().size());
  }

  private Running checked(Running snapshot) {
    if (KeyBytes.of(snapshot.request.target().key()).length + snapshot.hidden.longestKeyBytes() > ObjectName.MAX_KEY_BYTES) {
      return snapshot.failed(Refusal.KEY_TOO_LONG, "a key would have more than %s bytes".formatted(ObjectName.MAX_KEY_BYTES));
    }
    return namespaceBytes.getAsLong() <= snapshot.request.limits().maxTableBytes() ? snapshot
        : snapshot.failed(Refusal.FULL, "its names do not fit into flotilla.raft.max-state-size");
  }

  private void undo(Running snapshot, Moment now) {
    long hidden = snapshot.hidden.id();
    for (int work = 0; work < snapshot.request.limits().namesPerStep() && !names.isEmpty(hidden); ) {
      Row<StoredVersion> first = names.ceiling(hidden, KeyBytes.NONE).orElseThrow();
      versions.removeCurrent(hidden, KeyBytes.text(first.key()));
      chunks.unname(first.value().pieces(), now);
      work += workOf(first.value());
    }
    if (names.isEmpty(hidden)) {
      end(snapshot, now);
    }
  }

  void keep(Running snapshot) {
    running.put(KeyBytes.of(snapshot.id), snapshot);
    buckets.frozen.addAll(bucketsOf(snapshot));
  }

  private void end(Running snapshot, Moment now) {
    running.remove(KeyBytes.of(snapshot.id));
    buckets.frozen.removeAll(bucketsOf(snapshot));
    long endMillis = now.timeMillis() + snapshot.request.limits().outcomeKeptFor().toMillis();
    outcomes.put(KeyBytes.of(snapshot.id), new Outcome(snapshot.objects, snapshot.failure, endMillis));
  }

  private static List<String> bucketsOf(Running snapshot) {
    return List.of(snapshot.request.source().bucket(), snapshot.request.target().bucket());
  }

  NamespaceReply state(long id) {
    if (running.get(KeyBytes.of(id)).isPresent()) {
      return new NamespaceReply.SnapshotState(id, Optional.empty());
    }
    Outcome outcome = outcomes.get(KeyBytes.of(id)).orElseThrow(() -> Refusal.OUTCOME_UNKNOWN.because("the snapshot ended too long ago"));
    return outcome.failure.isPresent() ? outcome.failure.get() : new NamespaceReply.SnapshotState(id, Optional.of(outcome.objects));
  }
}
