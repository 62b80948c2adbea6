package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.ObjectVersion;
import io.flotilla.mapreduce.objects.JobObjects;
import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.text.FileKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Objects in memory, in extents of 5,000 bytes on changing nodes. */
public final class MemoryObjects implements JobObjects {
  private static final int EXTENT_BYTES = 5_000;

  private record Entry(long version, byte[] bytes, String jobId) {}

  private final SortedMap<String, Entry> entries = new TreeMap<>();
  private long versions;
  private int changesLeft = Integer.MAX_VALUE;
  private Runnable beforeMark = () -> { };

  /** The work is done before the next mark, as if its caller had been paused. */
  void pauseBeforeMark(Runnable work) {
    beforeMark = () -> {
      beforeMark = () -> { };
      work.run();
    };
  }

  public synchronized void put(String url, byte[] bytes) {
    entries.put(url, new Entry(++versions, bytes, ""));
  }

  public synchronized Map<String, String> contentsOf(String prefix) {
    return entries.keySet().stream().filter(url -> url.startsWith(prefix)).collect(Collectors.toMap(
        url -> url.substring(prefix.length()), url -> new String(entries.get(url).bytes, StandardCharsets.UTF_8)));
  }

  /** One change fails after this many, as if its caller had died. */
  synchronized void failAfter(int changes) {
    changesLeft = changes;
  }

  @Override
  public synchronized Optional<Owned> find(ObjectPlace place) {
    return Optional.ofNullable(entries.get(place.toString()))
        .map(entry -> new Owned(new ObjectVersion(place, entry.version, entry.bytes.length), entry.jobId));
  }

  @Override
  public synchronized InputStream read(ObjectVersion object, long firstByte) {
    return new ByteArrayInputStream(entries.get(object.place().toString()).bytes, (int) firstByte, (int) (object.sizeBytes() - firstByte));
  }

  @Override
  public NewObject create(ObjectPlace place, Owned guard) {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    return new NewObject() {
      @Override
      public void write(byte[] bytes, int length) {
        written.write(bytes, 0, length);
      }

      @Override
      public void commit() throws ObjectException {
        putIfAbsent(place, written.toByteArray(), guard.jobId(), Optional.of(guard.object()));
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public synchronized List<ObjectPlace> list(ObjectPlace prefix, Predicate<ObjectPlace> isWanted, int limit) {
    return entries.keySet().stream().filter(url -> url.startsWith(prefix.toString())).flatMap(url -> ObjectPlace.of(url).stream())
        .filter(isWanted).limit(limit).toList();
  }

  @Override
  public synchronized Layout layoutOf(ObjectPlace place) {
    byte[] bytes = entries.get(place.toString()).bytes;
    List<Extent> extents = IntStream.range(0, Math.ceilDiv(bytes.length, EXTENT_BYTES))
        .mapToObj(i -> new Extent(Math.min(EXTENT_BYTES, bytes.length - i * EXTENT_BYTES), Set.of("n" + i % 3))).toList();
    return new Layout(find(place).orElseThrow().object(), Arrays.copyOf(bytes, Math.min(bytes.length, FileKind.HEAD_BYTES)), extents);
  }

  @Override
  public void mark(ObjectPlace place, String jobId, Optional<ObjectVersion> guard) throws ObjectException {
    beforeMark.run();
    putIfAbsent(place, new byte[0], jobId, guard);
  }

  @Override
  public synchronized void delete(ObjectVersion object) throws ObjectException {
    countChange();
    if (isCurrent(object)) {
      entries.remove(object.place().toString());
    }
  }

  private synchronized void putIfAbsent(ObjectPlace place, byte[] bytes, String jobId, Optional<ObjectVersion> guard) throws ObjectException {
    countChange();
    if (guard.stream().allMatch(this::isCurrent)) {
      entries.putIfAbsent(place.toString(), new Entry(++versions, bytes, jobId));
    }
  }

  private boolean isCurrent(ObjectVersion object) {
    return find(object.place()).filter(now -> now.object().equals(object)).isPresent();
  }

  private void countChange() throws ObjectException {
    if (changesLeft-- == 0) {
      throw new ObjectException("the caller has died", false);
    }
  }
}
