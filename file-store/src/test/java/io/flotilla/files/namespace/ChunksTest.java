package io.flotilla.files.namespace;

import static io.flotilla.files.namespace.NamespaceDriver.AFTER_HOLD;
import static io.flotilla.files.namespace.NamespaceDriver.name;
import static io.flotilla.files.namespace.NamespaceDriver.putOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChunksTest {
  private final NamespaceDriver namespace = new NamespaceDriver();
  private final long chunk = namespace.open();
  private final Piece first = new Piece(chunk, 32, 10);
  private final Piece second = new Piece(chunk, 50, 10);

  @Test
  void aSealedChunkGetsNoNewPieces() {
    namespace.execute(new NamespaceCommand.Hold(List.of(), List.of(first)));
    namespace.execute(new NamespaceCommand.Seal(chunk));

    assertThat(namespace.execute(new NamespaceCommand.Hold(List.of(chunk), List.of(second)))).isEqualTo(new NamespaceReply.Held(List.of(chunk)));
    namespace.expectRefusal(Refusal.CHUNK_SEALED, putOf("a", Condition.NONE, first, second));
    namespace.expectRefusal(Refusal.CHUNK_SEALED, putOf("a", Condition.NONE, new Piece(chunk, 32, 11)));
    assertThat(namespace.put("a", first).sizeBytes()).isEqualTo(10);
  }

  @Test
  void aPieceLivesUntilThePinAfterItsLastName() {
    ObjectInfo source = namespace.put("a", first);
    namespace.execute(new NamespaceCommand.Copy(name("a"), source.version(), source.etag(), name("copy"), source.headers(), Condition.NONE));
    namespace.delete("a");
    namespace.pass(AFTER_HOLD);
    assertThat(namespace.chunk(chunk)).hasValueSatisfying(sealed -> assertThat(sealed.isOpen()).isFalse());

    namespace.delete("copy");
    namespace.pass(Duration.ofSeconds(50));
    namespace.execute(new NamespaceCommand.Hold(List.of(), List.of(first)));
    namespace.pass(Duration.ofSeconds(50));
    assertThat(namespace.chunk(chunk)).isPresent();

    namespace.pass(AFTER_HOLD);
    assertThat(namespace.chunk(chunk)).isEmpty();
    assertThat(namespace.open()).isGreaterThan(chunk);
  }

  @Test
  void aJoinCountsOnlyInItsEpoch() {
    namespace.put("a", first);
    namespace.execute(new NamespaceCommand.Seal(chunk));
    namespace.execute(new NamespaceCommand.Seal(chunk));

    assertThat(join(1, "n4", 3)).isEqualTo(NamespaceDriver.CHAIN);
    assertThat(join(2, "n4", 4)).containsExactly("n1", "n2", "n3", "n4");
    assertThat(join(2, "n5", 4)).doesNotContain("n5");
    assertThat(join(3, "n5", 4)).containsExactly("n2", "n3", "n4", "n5");
  }

  @Test
  void aLostMemberMakesAChainShort() {
    assertThat(((NamespaceReply.Summary) namespace.ask(new NamespaceQuery.Summarize(List.of("n4")))).shortChains(3)).isZero();
    assertThat(((NamespaceReply.Summary) namespace.ask(new NamespaceQuery.Summarize(List.of("n3")))).shortChains(3)).isOne();
  }

  private List<String> join(long epoch, String node, int chainSize) {
    namespace.execute(new NamespaceCommand.Join(chunk, epoch, node, Optional.of("n1"), chainSize));
    return namespace.chunk(chunk).orElseThrow().chain();
  }

  @Test
  void aPageOfChunksCoversOnlyTheIdsThatItHas() {
    IntStream.range(0, 2_500).forEach(_ -> namespace.open());
    namespace.execute(new NamespaceCommand.Seal(2_501));

    NamespaceReply.ChunkPage start = (NamespaceReply.ChunkPage) namespace.ask(new NamespaceQuery.ListChunks(0));
    NamespaceReply.ChunkPage rest = (NamespaceReply.ChunkPage) namespace.ask(new NamespaceQuery.ListChunks(start.upToId()));

    assertThat(start.upToId()).isEqualTo(start.chunks().getLast().id());
    assertThat(start.chunks().size() + rest.chunks().size()).isEqualTo(2_500);
    assertThat(List.of(start.hasMore(), rest.hasMore(), rest.upToId())).isEqualTo(List.of(true, false, 2_501L));
  }
}
