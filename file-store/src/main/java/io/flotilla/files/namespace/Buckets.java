package io.flotilla.files.namespace;

import io.flotilla.files.namespace.Rows.Row;
import io.flotilla.files.namespace.TableReply.ListedObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The buckets, and the commands and queries for their objects. */
final class Buckets {
  private static final int BUCKET_BYTES = 24;
  /** A reader asks for further chunks when it reaches them. */
  private static final int CHUNKS_WITH_OBJECT = 16;
  private static final int SEARCHED_PER_PAGE = 5_000;

  record StoredBucket(long folder, long createdMillis) {}

  final Rows<StoredBucket> rows = new Rows<>(_ -> BUCKET_BYTES, _ -> Rows.NEVER);
  /** The buckets from or to which a snapshot is copying. */
  final Set<String> frozen = new HashSet<>();
  private final Names names;
  private final Chunks chunks;

  Buckets(Names names, Chunks chunks) {
    this.names = names;
    this.chunks = chunks;
  }

  TableReply create(TableCommand.CreateBucket create, Moment now) {
    byte[] key = KeyBytes.of(create.bucket());
    if (rows.get(key).isPresent()) {
      throw Refusal.BUCKET_EXISTS.because("the bucket %s already exists", create.bucket());
    }
    if (rows.count() >= create.maxBuckets()) {
      throw Refusal.TOO_MANY_BUCKETS.because("there are already %s buckets, which is the maximum", rows.count());
    }
    rows.put(key, new StoredBucket(names.newFolderId(), now.wallMillis()));
    return new TableReply.Done();
  }

  void remove(String bucket) {
    if (!names.isEmpty(folderToChange(bucket))) {
      throw Refusal.BUCKET_NOT_EMPTY.because("the bucket %s still has objects", bucket);
    }
    rows.remove(KeyBytes.of(bucket));
  }

  TableReply.Bucket describe(String bucket) {
    return new TableReply.Bucket(bucket, existing(bucket).createdMillis);
  }

  TableReply all() {
    return new TableReply.BucketList(rows.allWith(KeyBytes.NONE).stream().map(row -> describe(KeyBytes.text(row.key()))).toList());
  }

  long folderOf(String bucket) {
    return existing(bucket).folder;
  }

  long folderToChange(String bucket) {
    if (frozen.contains(bucket)) {
      throw Refusal.FROZEN.because("the bucket %s takes no changes until a snapshot is complete", bucket);
    }
    return folderOf(bucket);
  }

  private StoredBucket existing(String bucket) {
    return rows.get(KeyBytes.of(bucket)).orElseThrow(() -> Refusal.NO_SUCH_BUCKET.because("the bucket %s does not exist", bucket));
  }

  TableReply.Written put(TableCommand.Put put, Moment now) {
    long folder = folderToChange(put.name().bucket());
    check(put.name(), put.condition());
    Content content = put.content();
    chunks.name(content.pieces(), now);
    ObjectInfo info =
        new ObjectInfo(now.index(), content.sizeBytes(), now.wallMillis(), content.etag(), content.checksum(), put.headers());
    names.put(folder, put.name().key(), new StoredObject(info, content.pieces(), 0))
        .ifPresent(former -> chunks.unname(former.pieces(), now));
    return new TableReply.Written(info);
  }

  TableReply copy(TableCommand.Copy copy, Moment now) {
    StoredObject source = object(copy.source());
    if (source.info().version() != copy.sourceVersion() || !source.info().etag().equals(copy.sourceEtag())) {
      throw Refusal.SOURCE_CHANGED.because("%s has changed", copy.source());
    }
    Content content = new Content(source.pieces(), source.info().etag(), source.info().checksum());
    return put(new TableCommand.Put(copy.target(), content, copy.headers(), copy.condition()), now);
  }

  TableReply delete(List<TableCommand.Deletion> deletions, Moment now) {
    deletions.forEach(deletion -> folderToChange(deletion.name().bucket()));
    List<Optional<Refusal>> refusals = new ArrayList<>();
    for (TableCommand.Deletion deletion : deletions) {
      ObjectName name = deletion.name();
      refusals.add(refusalOf(name, deletion.condition()));
      if (refusals.getLast().isEmpty()) {
        names.remove(folderOf(name.bucket()), name.key()).ifPresent(former -> chunks.unname(former.pieces(), now));
      }
    }
    return new TableReply.Deleted(refusals);
  }

  void check(ObjectName name, Condition condition) {
    refusalOf(name, condition).ifPresent(refusal -> {
      throw refusal == Refusal.NO_SUCH_KEY ? missing(name) : refusal.because("%s does not meet the request's condition", name);
    });
  }

  private Optional<Refusal> refusalOf(ObjectName name, Condition condition) {
    return switch (condition) {
      case Condition.Always _ -> Optional.empty();
      case Condition.IfAbsent _ -> find(name).map(_ -> Refusal.CONDITION_FAILED);
      case Condition.IfPresent _ -> refusalUnless(name, _ -> true);
      case Condition.IfMatch(var etags) -> refusalUnless(name, info -> etags.contains(info.etag()));
      case Condition.Guarded(var guard, long version, var inner) ->
          refusalUnless(guard, info -> info.version() == version).map(_ -> Refusal.GUARD_CHANGED).or(() -> refusalOf(name, inner));
    };
  }

  /** Does not throw for a missing bucket, because earlier deletions of the same command may have taken effect. */
  private Optional<Refusal> refusalUnless(ObjectName name, Predicate<ObjectInfo> holds) {
    Optional<ObjectInfo> current = rows.get(KeyBytes.of(name.bucket())).flatMap(_ -> find(name)).map(StoredObject::info);
    return current.isEmpty() ? Optional.of(Refusal.NO_SUCH_KEY) : current.filter(holds.negate()).map(_ -> Refusal.CONDITION_FAILED);
  }

  void checkNewFolder(ObjectName folder) {
    if (names.folder(folderToChange(folder.bucket()), folder.key()).isPresent()) {
      throw Refusal.FOLDER_EXISTS.because("%s already has objects", folder);
    }
  }

  private Optional<StoredObject> find(ObjectName name) {
    return names.find(folderOf(name.bucket()), name.key());
  }

  private StoredObject object(ObjectName name) {
    return find(name).orElseThrow(() -> missing(name));
  }

  static StoreException missing(ObjectName name) {
    return Refusal.NO_SUCH_KEY.because("%s does not exist", name);
  }

  TableReply get(ObjectName name) {
    StoredObject object = object(name);
    return new TableReply.Found(object,
        object.pieces().stream().map(Piece::chunk).distinct().limit(CHUNKS_WITH_OBJECT).flatMap(id -> chunks.find(id).stream()).toList());
  }

  TableReply list(Listing listing) {
    long folder = folderOf(listing.bucket());
    Page<ListedObject> page =
        Page.of(listing, KeyBytes.after(KeyBytes.of(listing.after())), from -> names.ceiling(folder, from).map(Buckets::itemOf));
    return new TableReply.ObjectPage(page.items(), page.commonPrefixes(), page.next());
  }

  /** Pieces do not know their names, so this reads all objects, a page at a time. */
  TableReply owners(TableQuery.ListOwners query) {
    long folder = folderOf(query.bucket());
    Set<Piece> wanted = Set.copyOf(query.pieces());
    List<ListedObject> owners = new ArrayList<>();
    byte[] last = KeyBytes.of(query.after());
    for (int searched = 0; searched < SEARCHED_PER_PAGE && owners.size() < Page.MAX_KEY_BYTES / ObjectName.MAX_KEY_BYTES; searched++) {
      Optional<Row<StoredObject>> row = names.ceiling(folder, KeyBytes.after(last));
      if (row.isEmpty()) {
        return new TableReply.ObjectPage(owners, List.of(), Optional.empty());
      }
      if (row.get().value().pieces().stream().anyMatch(wanted::contains)) {
        owners.add(itemOf(row.get()).value());
      }
      last = row.get().key();
    }
    return new TableReply.ObjectPage(owners, List.of(), Optional.of(KeyBytes.text(last)));
  }

  private static Page.Item<ListedObject> itemOf(Row<StoredObject> row) {
    String key = KeyBytes.text(row.key());
    ObjectInfo info = row.value().info();
    return new Page.Item<>(row.key(), key, new ListedObject(key, info.version(), info.sizeBytes(), info.modifiedMillis(), info.etag()));
  }
}
