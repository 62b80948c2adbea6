package io.flotilla.scenarios.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.NodeProcess;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Numbered keys with values of one size. A value follows from its number, and RocksDB cannot compress it. */
record Numbered(int valueBytes) {
  static final String PREFIX = "numbered-";

  static String key(int number) {
    return PREFIX + "%05d".formatted(number);
  }

  static String path(int number) {
    return "/v1/kv/" + key(number);
  }

  String value(int number) {
    byte[] bytes = new byte[valueBytes / 4 * 3];
    new SplittableRandom(number).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  void write(NodeProcess node, int first, int end) {
    IntStream.range(first, end).parallel().forEach(number -> node.expect("PUT", path(number), value(number)));
  }

  /** Reads from the node's own replica. */
  void check(NodeProcess node, int first, int end) {
    IntStream.range(first, end).parallel().forEach(number ->
        assertThat(node.expect("GET", path(number) + "?consistency=stale", "").equals(value(number))).as(key(number)).isTrue());
  }
}
