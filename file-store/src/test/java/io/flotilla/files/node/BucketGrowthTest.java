package io.flotilla.files.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaLimits;
import io.flotilla.cluster.quota.QuotaReport;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Content;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.raft.machine.meter.Amount;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BucketGrowthTest {
  private static final ObjectName MARK = new ObjectName("full", "out/_SUCCESS");

  private final QuotaGuard quotas = new QuotaGuard(() -> 0);
  private final BucketGrowth growth = new BucketGrowth(quotas);

  @Test
  void aFullBucketTakesOnlyTheMarkThatEndsAJob() {
    quotas.onReport(new QuotaReport(1,
        List.of(new QuotaUse("s3://full", new QuotaLimits(Optional.of(5L), Optional.empty()), new Amount(5, 1), true))));
    Condition guarded = new Condition.Guarded(new ObjectName("full", "out/_temporary"), 1, Condition.NONE);

    assertThat(growth.obstacleTo(emptyPut(guarded))).isEmpty();
    assertThat(growth.obstacleTo(emptyPut(Condition.NONE))).map(QuotaUse::prefix).contains("s3://full");
  }

  private static NamespaceCommand emptyPut(Condition condition) {
    return new NamespaceCommand.Put(MARK, new Content(List.of(), "", Optional.empty()), new TreeMap<>(), condition);
  }
}
