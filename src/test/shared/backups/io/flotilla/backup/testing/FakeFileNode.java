package io.flotilla.backup.testing;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.PartRecord;
import io.flotilla.backup.calls.BackupChoice;
import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.create.NewBackup;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.Storage;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.files.namespace.StoredObject;
import io.flotilla.files.namespace.Version;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Traits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Answers the calls of {@code backup create} for a cluster with one bucket. Each object is one piece. */
public final class FakeFileNode implements PartCalls {
  public static final int OBJECT_BYTES = 1_000;

  /** The chunk of each object, which also gives its bytes. */
  public final SortedMap<String, Long> objects = new ConcurrentSkipListMap<>();
  public final AtomicLong sentPieces = new AtomicLong();
  /** The node's clock, in days since 1970. Each backup first adds a day. */
  public final AtomicLong days = new AtomicLong();
  public volatile long seed = 1;
  /** The parts that the cluster has, and those of them that the next backups leave out. */
  public volatile List<String> parts = List.of(Parts.FILES);
  public volatile List<String> without = List.of();
  public volatile List<BucketSetting> settings = List.of();
  public volatile AccessList users = AccessList.EMPTY;

  private final AtomicLong chunks = new AtomicLong();

  /** Writes the objects with these numbers again. */
  public void write(int from, int to) {
    IntStream.range(from, to).forEach(number -> objects.put("o%03d".formatted(number), chunks.incrementAndGet()));
  }

  /** Each backup is a day later than the one before. A pack holds ten objects. */
  public Manifest backUp(Storage storage) throws IOException, InterruptedException {
    return new NewBackup(this, new NewBackup.Options(Set.of(), false, false), _ -> { })
        .intoRepository(new Repository(storage), false, 10 * OBJECT_BYTES, _ -> { }).manifest();
  }

  public byte[] file() throws IOException {
    List<SavedRecord> records = new ArrayList<>();
    objects.values().stream().sorted().forEach(chunk -> records.add(new SavedRecord.SavedPiece(pieceOf(chunk), seed)));
    records.add(new SavedRecord.SavedBucket("b", "b", 0, settings));
    objects.forEach((key, chunk) -> records.add(versionOf(key, List.of(pieceOf(chunk)))));
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    List<String> saved = parts.stream().filter(part -> !without.contains(part)).toList();
    BackupHeader header = new BackupHeader(Instant.EPOCH.plus(Duration.ofDays(days.incrementAndGet())), "1.1.0", 1,
        OptionalLong.empty(), saved.contains(Parts.ETCD) ? OptionalLong.of(1) : OptionalLong.empty(),
        saved.stream().filter(part -> !part.equals(Parts.ETCD)).toList(), without);
    try (BackupWriter writer = new BackupWriter(file, header, users)) {
      for (SavedRecord record : saved.contains(Parts.FILES) ? records : List.<SavedRecord>of()) {
        writer.write(new PartRecord("files", SavedRecord.CODEC.encode(record)));
      }
      writer.finish();
    }
    return file.toByteArray();
  }

  private static SavedRecord.SavedVersion versionOf(String key, List<Piece> pieces) {
    ObjectInfo info = new ObjectInfo(1, Piece.lengthOf(pieces), 0, "", Optional.empty(), new TreeMap<>());
    return new SavedRecord.SavedVersion(key,
        new Version.StoredVersion(new StoredObject(info, pieces, 0), false, Traits.NONE, List.of(), 0), Optional.empty());
  }

  private static Piece pieceOf(long chunk) {
    return new Piece(chunk, 0, OBJECT_BYTES);
  }

  @Override
  public byte[] bytesOf(List<Piece> pieces) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Piece piece : pieces) {
      byte[] bytes = new byte[piece.length()];
      new Random(piece.chunk()).nextBytes(bytes);
      all.writeBytes(bytes);
    }
    sentPieces.addAndGet(pieces.size());
    return all.toByteArray();
  }

  @Override
  public Cluster cluster() {
    return new Cluster("one", new TreeMap<>());
  }

  @Override
  public InputStream download(String id, BackupChoice choice) throws IOException {
    return new ByteArrayInputStream(file());
  }

  @Override
  public Pin keepPin(String id) {
    return () -> { };
  }

  @Override
  public void noteBackup(BackupHeader header) {}

  @Override
  public Loaded load(String part, String backup, long after, List<byte[]> records, boolean isLast) {
    throw new UnsupportedOperationException("only a restore calls this");
  }

  @Override
  public void storePieces(String backup, byte[] body) {
    throw new UnsupportedOperationException("only a restore calls this");
  }

  @Override
  public void open() {
    throw new UnsupportedOperationException("only a restore calls this");
  }
}
