package io.flotilla.files.table;

import static io.flotilla.files.table.TableDriver.AFTER_HOLD;
import static io.flotilla.files.table.TableDriver.name;
import static io.flotilla.files.table.TableDriver.putOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChunksTest {
  private final TableDriver table = new TableDriver();
  private final long chunk = table.open();
  private final Piece first = new Piece(chunk, 32, 10);
  private final Piece second = new Piece(chunk, 50, 10);

  @Test
  void aSealedChunkGetsNoNewPieces() {
    table.execute(new TableCommand.Hold(List.of(), List.of(first)));
    table.execute(new TableCommand.Seal(chunk));

    assertThat(table.execute(new TableCommand.Hold(List.of(chunk), List.of(second)))).isEqualTo(new TableReply.Held(List.of(chunk)));
    table.expectRefusal(Refusal.CHUNK_SEALED, putOf("a", Condition.NONE, first, second));
    table.expectRefusal(Refusal.CHUNK_SEALED, putOf("a", Condition.NONE, new Piece(chunk, 32, 11)));
    assertThat(table.put("a", first).sizeBytes()).isEqualTo(10);
  }

  @Test
  void aPieceLivesUntilTheHoldAfterItsLastName() {
    ObjectInfo source = table.put("a", first);
    table.execute(new TableCommand.Copy(name("a"), source.version(), source.etag(), name("copy"), source.headers(), Condition.NONE));
    table.delete("a");
    table.pass(AFTER_HOLD);
    assertThat(table.chunk(chunk)).hasValueSatisfying(sealed -> assertThat(sealed.isOpen()).isFalse());

    table.delete("copy");
    table.pass(Duration.ofSeconds(50));
    table.execute(new TableCommand.Hold(List.of(), List.of(first)));
    table.pass(Duration.ofSeconds(50));
    assertThat(table.chunk(chunk)).isPresent();

    table.pass(AFTER_HOLD);
    assertThat(table.chunk(chunk)).isEmpty();
    assertThat(table.open()).isGreaterThan(chunk);
  }

  @Test
  void aJoinCountsOnlyInItsEpoch() {
    table.put("a", first);
    table.execute(new TableCommand.Seal(chunk));
    table.execute(new TableCommand.Seal(chunk));

    assertThat(join(1, "n4", 3)).isEqualTo(TableDriver.CHAIN);
    assertThat(join(2, "n4", 4)).containsExactly("n1", "n2", "n3", "n4");
    assertThat(join(2, "n5", 4)).doesNotContain("n5");
    assertThat(join(3, "n5", 4)).containsExactly("n2", "n3", "n4", "n5");
  }

  @Test
  void aLostMemberMakesAChainShort() {
    assertThat(((TableReply.Summary) table.ask(new TableQuery.Summarize(List.of("n4")))).shortChains(3)).isZero();
    assertThat(((TableReply.Summary) table.ask(new TableQuery.Summarize(List.of("n3")))).shortChains(3)).isOne();
  }

  private List<String> join(long epoch, String node, int chainSize) {
    table.execute(new TableCommand.Join(chunk, epoch, node, Optional.of("n1"), chainSize));
    return table.chunk(chunk).orElseThrow().chain();
  }

  @Test
  void aPageOfChunksCoversOnlyTheIdsThatItHas() {
    IntStream.range(0, 2_500).forEach(_ -> table.open());
    table.execute(new TableCommand.Seal(2_501));

    TableReply.ChunkPage start = (TableReply.ChunkPage) table.ask(new TableQuery.ListChunks(0));
    TableReply.ChunkPage rest = (TableReply.ChunkPage) table.ask(new TableQuery.ListChunks(start.upToId()));

    assertThat(start.upToId()).isEqualTo(start.chunks().getLast().id());
    assertThat(start.chunks().size() + rest.chunks().size()).isEqualTo(2_500);
    assertThat(List.of(start.hasMore(), rest.hasMore(), rest.upToId())).isEqualTo(List.of(true, false, 2_501L));
  }
}
