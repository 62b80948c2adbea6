package io.flotilla.traffic;

import io.flotilla.traffic.Usage.Dimension;
import java.util.List;
import java.util.stream.Stream;

/** The traffic of one port in the last 50 to 60 seconds. Thread-safe. */
final class RecentUsage {
  private final ClientPort port;
  private final LastMinute<Slice> minute = new LastMinute<>(Slice::new);

  RecentUsage(ClientPort port) {
    this.port = port;
  }

  synchronized void add(ServedRequest request, long uptimeNanos) {
    minute.sliceAt(uptimeNanos).add(request);
  }

  /** A name has one row for each slice that has counted it. */
  synchronized List<Usage> rows(long uptimeNanos) {
    return minute.slices(uptimeNanos).flatMap(slice -> slice.rows(port)).toList();
  }

  private static final class Slice {
    private final HeavyHitters users = new HeavyHitters();
    private final HeavyHitters addresses = new HeavyHitters();
    private final HeavyHitters connections = new HeavyHitters();
    private final HeavyHitters shortPrefixes = new HeavyHitters();
    private final HeavyHitters longPrefixes = new HeavyHitters();
    private long totalRequests;
    private long totalBytes;

    void add(ServedRequest request) {
      long requests = request.kind() == ServedRequest.Kind.STREAMED ? 0 : 1;
      long bytes = request.requestBytes() + request.responseBytes();
      totalRequests += requests;
      totalBytes += bytes;
      users.add(Names.cut(request.user(), Names.MAX_LENGTH), requests, bytes);
      addresses.add(request.address().host(), requests, bytes);
      connections.add(request.address().hostAndPort(), requests, bytes);
      if (!request.key().isEmpty()) {
        addPrefixes(request.key(), requests, bytes);
      }
    }

    /** One segment would merge all of {@code /registry/}, and two would scatter {@code users/ID/}. So both count. */
    private void addPrefixes(String key, long requests, long bytes) {
      int firstEnd = Names.endOfSegment(key, 0);
      shortPrefixes.add(Names.cut(key.substring(0, firstEnd), Names.MAX_LENGTH), requests, bytes);
      if (firstEnd < key.length()) {
        longPrefixes.add(Names.cut(key.substring(0, Names.endOfSegment(key, firstEnd)), Names.MAX_LENGTH), requests, bytes);
      }
    }

    Stream<Usage> rows(ClientPort port) {
      return Stream.of(
          List.of(new Usage(port, Dimension.TOTAL, "", totalRequests, totalBytes)),
          users.rows(port, Dimension.USER),
          addresses.rows(port, Dimension.ADDRESS),
          connections.rows(port, Dimension.CONNECTION),
          shortPrefixes.rows(port, Dimension.PREFIX),
          longPrefixes.rows(port, Dimension.PREFIX)).flatMap(List::stream);
    }
  }
}
