package io.flotilla.cluster.metering;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.quota.QuotaLimits;
import io.flotilla.cluster.quota.QuotaScope;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.SectionClient;
import io.flotilla.text.KnownTexts;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Reads and changes the quotas, from any node. Thread-safe. */
public final class QuotaClient {
  /** Each costs the leader of {@code meta} work in each second, and all travel in one message. */
  public static final int MAX_QUOTAS = 256;

  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final SectionClient section;

  public QuotaClient(GroupClient groups) {
    section = new SectionClient(groups, MetaSection.QUOTAS, LIMIT);
  }

  /** Empty if {@code meta} does not answer. */
  public CompletionStage<Optional<QuotaTable>> read() {
    return section.read(QuotaTable.CODEC::decodeTrusted);
  }

  /** Without limits, it removes the quota. With {@code asOf}, it changes only the table with that number. */
  public CompletionStage<AdminReply> change(QuotaScope scope, Optional<QuotaLimits> limits, OptionalLong asOf) {
    return amend(scope, _ -> limits, asOf);
  }

  /** The same with limits that depend on the present ones. A concurrent change is not lost, because the function then runs again. */
  public CompletionStage<AdminReply> amend(QuotaScope scope, UnaryOperator<Optional<QuotaLimits>> next, OptionalLong asOf) {
    return RegistryChanges.with(read(), table -> change(table, scope.toString(), next, asOf));
  }

  private CompletionStage<AdminReply> change(QuotaTable table, String prefix, UnaryOperator<Optional<QuotaLimits>> amend, OptionalLong asOf) {
    Optional<QuotaLimits> limits = amend.apply(table.find(prefix));
    if (table.find(prefix).equals(limits)) {
      return new AdminReply.Done().now();
    }
    if (asOf.orElse(table.number()) != table.number()) {
      return new AdminReply.Conflict("the quotas have %s; check them before you try again".formatted(KnownTexts.OUTDATED)).now();
    }
    QuotaTable next = table.with(prefix, limits);
    if (next.byPrefix().size() > MAX_QUOTAS) {
      return new AdminReply.Conflict("a cluster has at most %d quotas; remove unused ones first".formatted(MAX_QUOTAS)).now();
    }
    // A quota is most needed when the cluster is full.
    return section.send(GroupRequest.Kind.RECLAIMING_COMMAND, QuotaTable.CODEC.encode(next), QuotaTable.CODEC::decodeTrusted)
        .thenCompose(reply -> reply.map(stored -> change(stored, prefix, amend, asOf)).orElseGet(AdminReply.of(Optional.empty())::now));
  }
}
