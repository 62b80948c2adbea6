package io.flotilla.mapreduce.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaLimits;
import io.flotilla.cluster.quota.QuotaReport;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.cluster.throttle.Demand;
import io.flotilla.cluster.throttle.Throttle;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.mapreduce.io.SlowStore;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.traffic.Tenant;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ThrottledStoreTest {
  @Test
  void theWritesOfJobsWaitForTheirTurnButThoseOfAUserDoNot() {
    Throttle throttle = new Throttle(true, RaftClock.system(), _ -> {}, (_, _, _) -> {});
    SlowStore slow = new SlowStore();
    KvClient store = new ThrottledStore(slow, throttle, new QuotaGuard(System::nanoTime), Duration.ofHours(1), Runnable::run);

    List<CompletionStage<KvReply>> replies = IntStream.range(0, 64).mapToObj(key -> store.put("k" + key, new byte[100_000])).toList();
    assertThat(throttle.waiting()).isPositive();
    assertThat(throttle.enter(new Demand(Tenant.of("quiet", ""), Demand.Kind.LARGE_WRITE, 1, Duration.ofHours(1), () -> true)).isQueued())
        .isFalse();

    KvReply written = new KvReply.Written(1, 1, 1);
    slow.reply().complete(written);
    assertThat(replies).allSatisfy(reply -> assertThat(reply).isCompletedWithValue(written));
  }

  @Test
  void aFullQuotaTakesTheRecordOfAnEarlierAttemptAgain() {
    QuotaGuard quotas = new QuotaGuard(() -> 0);
    quotas.onReport(new QuotaReport(1,
        List.of(new QuotaUse("out/", new QuotaLimits(Optional.of(8L), Optional.empty()), new Amount(8, 1), true))));
    SlowStore slow = new SlowStore();
    KvReply ofStore = new KvReply.Found(new byte[3], 1, 1);
    slow.reply().complete(ofStore);
    Throttle throttle = new Throttle(true, RaftClock.system(), _ -> {}, (_, _, _) -> {});
    KvClient store = new ThrottledStore(slow, throttle, quotas, Duration.ofHours(1), Runnable::run);

    assertThat(store.put("out/a", new byte[3])).isCompletedWithValue(ofStore);
    assertThat(store.put("out/a", new byte[4])).isCompletedWithValueMatching(KvReply.Conflict.class::isInstance);
  }
}
