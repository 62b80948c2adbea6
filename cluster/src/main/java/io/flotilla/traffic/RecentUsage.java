package io.flotilla.traffic;

import io.flotilla.traffic.Usage.Dimension;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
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
    /** One segment would merge all of {@code /registry/}, and two would scatter {@code users/ID/}. So both count. */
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
      addPrefixes(shortPrefixes, Names::shortPrefixOf, request.keys(), requests, bytes);
      addPrefixes(longPrefixes, Names::longPrefixOf, request.keys(), requests, bytes);
    }

    /** A request counts once for each prefix of its keys. The keys share its bytes equally. */
    private static void addPrefixes(HeavyHitters table, UnaryOperator<String> prefixOf, List<String> keys, long requests, long bytes) {
      Set<String> counted = new HashSet<>();
      for (String key : keys) {
        String prefix = prefixOf.apply(key);
        if (!prefix.isEmpty()) {
          boolean isNew = keys.size() == 1 || counted.add(prefix);
          table.add(prefix, isNew ? requests : 0, bytes / keys.size());
        }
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
