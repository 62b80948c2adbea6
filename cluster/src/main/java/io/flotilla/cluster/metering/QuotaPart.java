package io.flotilla.cluster.metering;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.cluster.quota.QuotaLimits;
import io.flotilla.cluster.quota.QuotaScope;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The quotas in a backup. The restored cluster counts their use again. */
public record QuotaPart(QuotaClient client) implements BackupPart {
  public static final String NAME = "quotas";

  @Since(6)
  record SavedQuota(String prefix, QuotaLimits limits) {
    static final RecordCodec<SavedQuota> CODEC = RecordCodec.of(SavedQuota.class);

    SavedQuota {
      var _ = QuotaScope.parse(prefix);
    }
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public CompletionStage<Boolean> hasData() {
    return client.read().thenApply(table -> table.map(known -> !known.byPrefix().isEmpty()).orElse(true));
  }

  @Override
  public CompletionStage<Pages> save(UUID id) {
    return table().thenApply(table -> {
      Iterator<List<byte[]>> pages = List.of(recordsOf(table), List.<byte[]>of()).iterator();
      return () -> completedFuture(pages.next());
    });
  }

  public static List<byte[]> recordsOf(QuotaTable table) {
    return table.byPrefix().entrySet().stream()
        .map(quota -> SavedQuota.CODEC.encode(new SavedQuota(quota.getKey(), quota.getValue()))).toList();
  }

  @Override
  public CompletionStage<Loaded> load(Load load) {
    CompletionStage<?> done = CompletableFuture.completedFuture(null);
    for (byte[] record : load.records()) {
      done = done.thenCompose(_ -> table()).thenCompose(table -> add(table, PartRefusal.decode(SavedQuota.CODEC, record)));
    }
    return done.thenApply(_ -> Loaded.after(load));
  }

  /** A quota that the cluster already has keeps its limits, so a repeated load changes nothing. */
  private CompletionStage<Void> add(QuotaTable table, SavedQuota saved) {
    if (table.find(saved.prefix).isPresent()) {
      return completedFuture(null);
    }
    return client.change(QuotaScope.parse(saved.prefix), Optional.of(saved.limits), OptionalLong.empty()).thenAccept(QuotaPart::requireDone);
  }

  private static void requireDone(AdminReply reply) {
    if (!(reply instanceof AdminReply.Done)) {
      throw reply instanceof AdminReply.Conflict(var detail) ? PartRefusal.lasting(detail) : PartRefusal.ofSilentMeta();
    }
  }

  private CompletionStage<QuotaTable> table() {
    return client.read().thenApply(table -> table.orElseThrow(PartRefusal::ofSilentMeta));
  }
}
