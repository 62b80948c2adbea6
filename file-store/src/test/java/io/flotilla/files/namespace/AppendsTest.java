package io.flotilla.files.namespace;

import static io.flotilla.files.namespace.NamespaceDriver.name;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AppendsTest {
  private static final NamespaceCommand.AppendLimits LIMITS = new NamespaceCommand.AppendLimits(3, 100, 10);

  private final NamespaceDriver namespace = new NamespaceDriver();
  private long chunk = namespace.open();
  private int nextOffset;

  private NamespaceCommand append(int length, Optional<Long> offset, long sequence) {
    nextOffset += 200;
    return new NamespaceCommand.Append(name("log"), NamespaceDriver.content("e" + length, new Piece(chunk, nextOffset, length)), new TreeMap<>(),
        Condition.NONE, offset, LIMITS, Optional.of(new Stamp(new UUID(1, 2), sequence)));
  }

  private NamespaceCommand append(int length, long sequence) {
    return append(length, Optional.empty(), sequence);
  }

  private ObjectInfo info() {
    return ((NamespaceReply.Found) namespace.ask(new NamespaceQuery.GetObject(name("log")))).object().info();
  }

  @Test
  void aRepetitionGetsTheFirstAnswer() {
    long version = namespace.put("log", new Piece(chunk, 32, 5)).version();
    NamespaceReply first = namespace.execute(append(10, 1));
    namespace.restart();

    assertThat(namespace.execute(append(10, 1))).isEqualTo(first).isEqualTo(new NamespaceReply.Appended(5, 15, info().etag()));
    assertThat(List.of(info().version(), info().sizeBytes())).containsExactly(version, 15L);
    namespace.expectRefusal(Refusal.REUSED_STAMP, append(11, 1));
    namespace.expectRefusal(Refusal.STALE_STAMP, append(10, 0));
  }

  @Test
  void aRefusalDoesNotUseUpItsStamp() {
    namespace.execute(new NamespaceCommand.Seal(chunk));
    namespace.expectRefusal(Refusal.CHUNK_SEALED, append(10, 1));
    chunk = namespace.open();
    namespace.expectRefusal(Refusal.WRONG_OFFSET, append(10, Optional.of(1L), 1));

    namespace.execute(append(10, Optional.of(0L), 1));

    assertThat(info().etag()).matches("[0-9a-f]{32}-1");
  }

  @Test
  void anObjectHasLimits() {
    namespace.expectRefusal(Refusal.TOO_LARGE, append(101, 1));
    IntStream.rangeClosed(1, 3).forEach(sequence -> namespace.execute(append(10, sequence)));

    namespace.expectRefusal(Refusal.TOO_MANY_APPENDS, append(10, 4));
  }
}
