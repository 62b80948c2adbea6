package io.flotilla.mapreduce.engine;

import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.throttle.Demand;
import io.flotilla.cluster.throttle.Throttle;
import io.flotilla.cluster.throttle.Ticket;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.RowMutated;
import io.flotilla.kv.RowsRead;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.quota.KeyGrowth;
import io.flotilla.kv.quota.NetGrowth;
import io.flotilla.traffic.Tenant;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Treats the reads and writes of all jobs on a node like those of one user: they wait for their turn, and obey quotas. Thread-safe. */
public record ThrottledStore(KvClient store, Throttle throttle, QuotaGuard quotas, Duration timeout, Executor executor) implements KvClient {
  private static final Tenant JOBS = Tenant.of("(jobs)", "");
  private static final KvAnswer REFUSED = new KvReply.Unavailable(KvReply.Reason.OVERLOADED, Duration.ofSeconds(1));

  @Override
  public CompletionStage<KvReply> execute(KvRequest request) {
    return ask(request).thenApply(KvAnswer::toReply);
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    return inTurn(write, () -> store.ask(write, stamp)).thenApply(KvAnswer::toReply);
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest request) {
    return inTurn(request, () -> store.ask(request));
  }

  private CompletionStage<KvAnswer> inTurn(KvRequest request, Supplier<CompletionStage<KvAnswer>> send) {
    long bytes = request instanceof KvRequest.Write write ? write.firstKey().length + write.valueBytes() : 0;
    Demand.Kind kind = request instanceof KvRequest.Write ? Demand.Kind.ofWrite(bytes) : Demand.Kind.SCAN;
    return throttle.enter(new Demand(JOBS, kind, bytes, timeout, () -> true)).serve(executor,
        isAdmitted -> isAdmitted ? withinQuotas(request, send) : CompletableFuture.completedFuture(REFUSED), ThrottledStore::measure);
  }

  /** A backup task or a second attempt writes the same records again. That must not fail a job whose output just fits. */
  private CompletionStage<KvAnswer> withinQuotas(KvRequest request, Supplier<CompletionStage<KvAnswer>> send) {
    if (!(request instanceof KvRequest.Write write) || KeyGrowth.obstacleTo(write, quotas).isEmpty()) {
      return send.get();
    }
    return NetGrowth.judge(write, quotas, store).thenCompose(verdict -> switch (verdict) {
      case NetGrowth.Verdict.Passes _ -> send.get();
      case NetGrowth.Verdict.Refused(var full) -> CompletableFuture.completedFuture(new KvReply.Conflict(full.refusal()));
      case NetGrowth.Verdict.Undecided _ -> CompletableFuture.completedFuture(REFUSED);
    });
  }

  private static void measure(Ticket ticket, KvAnswer answer) {
    if (answer instanceof KvReply.Written || answer instanceof RowMutated) {
      ticket.onWritten();
    } else if (answer instanceof KvReply.Scanned page) {
      ticket.onRead(page.items().stream().mapToLong(item -> item.value().length).sum());
    } else if (answer instanceof RowsRead page) {
      ticket.onRead(page.rows().stream().flatMap(row -> row.columns().stream())
          .flatMap(column -> column.cells().versions().stream()).mapToLong(cell -> cell.value().length).sum());
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
