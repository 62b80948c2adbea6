package io.flotilla.kv.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.raft.actor.RaftClock;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DropTest {
  private static final SortedMap<String, Family> FAMILIES = new TreeMap<>(Map.of("page", Family.keeping(1)));
  private static final KvReply REFUSAL = new KvReply.Unavailable(KvReply.Reason.NO_LEADER);
  private static final KvReply DROPPING = found(new StoredTable.DroppingTable(FAMILIES));
  private static final KvReply ACTIVE = found(new StoredTable.ActiveTable(FAMILIES, 0));
  /** The replies up to the first deletion of rows. */
  private static final List<KvReply> REPLIES =
      List.of(ACTIVE, ACTIVE, new KvReply.Written(2, 2, 0), new KvReply.AtRevision(KeyRange.prefix("tables/web/{"), 2), DROPPING);

  /** Gives these replies, and then refuses each request. */
  private record FailingStore(Iterator<KvReply> replies) implements KvClient {
    @Override
    public CompletionStage<KvReply> execute(KvRequest request) {
      return CompletableFuture.completedFuture(replies.hasNext() ? replies.next() : REFUSAL);
    }

    @Override
    public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
      return execute(write);
    }

    @Override
    public void close() {}
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aDropThatHasChangedNothingIsRefused(int answered) {
    assertThat(failureAfter(answered)).isEqualTo(REFUSAL);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5})
  void aDropThatHasBegunHasAnUnknownOutcome(int answered) {
    assertThat(failureAfter(answered)).isEqualTo(new KvReply.OutcomeUnknown());
  }

  private static KvReply failureAfter(int answered) {
    Tables tables = new TableTime(RaftClock.system(), _ -> CompletableFuture.completedFuture(null))
        .tablesOf(new FailingStore(REPLIES.subList(0, answered).iterator()));
    return ((TableException) tables.drop("web").exceptionNow()).reply();
  }

  private static KvReply found(StoredTable table) {
    byte[] value = StoredTable.CODEC.encode(table);
    KvReply.Listing key =
        new KvReply.ListedKey(Definitions.keyOf("web"), Optional.of(value), value.length, 1, 1, 1, Optional.empty());
    return new KvReply.Listed(List.of(key), Optional.empty());
  }
}
