package io.flotilla.kv.backup;

import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * What a cluster must know about a backup before it is restored.
 *
 * @param sha256 identifies the backup
 * @param revision the highest revision in it
 * @param parts how its memory is spread over the keys, in order. The first part starts at the empty text
 */
public record Outline(String sha256, Instant time, long revision, long keys, long largestValueBytes, List<Part> parts) {
  /** The keys from {@code start} to the start of the next part take about this much memory. */
  public record Part(String start, long bytes) {}

  /** Divides the keys of a backup into parts of similar size, with a fixed amount of memory. */
  public static final class Builder {
    private static final int MAX_PARTS = 1024;
    /** The outline travels in one request. */
    private static final int MAX_START_CHARS = 256 * 1024;

    private List<Part> parts = new ArrayList<>(List.of(new Part("", 0)));
    private long partBytes = 1;
    private long startChars;
    private long keys;
    private long largestValueBytes;
    private Optional<Key> previous = Optional.empty();

    /** The keys must come in ascending order. */
    public void add(SavedKey saved) {
      if (parts.getLast().bytes >= partBytes) {
        previous.flatMap(lower -> ShardMap.startBetween(lower.utf8(), saved.key().utf8())).ifPresent(this::beginPart);
      }
      Part last = parts.removeLast();
      parts.add(new Part(last.start, last.bytes + saved.sizeBytes()));
      keys++;
      largestValueBytes = Math.max(largestValueBytes, saved.value().length);
      previous = Optional.of(saved.key());
    }

    private void beginPart(String start) {
      if (parts.size() == MAX_PARTS || startChars > MAX_START_CHARS) {
        parts = parts.stream().gather(Gatherers.windowFixed(2)).map(pair -> new Part(pair.getFirst().start, bytesOf(pair)))
            .collect(Collectors.toCollection(ArrayList::new));
        partBytes = bytesOf(parts) / parts.size();
        startChars = parts.stream().mapToLong(part -> part.start.length()).sum();
      }
      parts.add(new Part(start, 0));
      startChars += start.length();
    }

    public Outline build(String sha256, Instant time, long revision) {
      return new Outline(sha256, time, revision, keys, largestValueBytes, List.copyOf(parts));
    }
  }

  static long bytesOf(List<Part> parts) {
    return parts.stream().mapToLong(Part::bytes).sum();
  }
}
