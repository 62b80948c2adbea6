package io.flotilla.cluster.quota;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.raft.machine.meter.Amount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A node's copy of the latest {@link QuotaReport}, which decides about its clients' writes. Thread-safe. */
public final class QuotaGuard {
  /** An older report is dropped. Otherwise a lost message, or {@code meta} without a leader, could block a user forever. */
  public static final Duration REPORT_LIFETIME = Duration.ofSeconds(10);

  private record Full(QuotaScope.Kind kind, byte[] prefix, QuotaUse quota) {}

  private record Copy(QuotaReport report, List<Full> full, Map<String, QuotaUse> byBucket, long endNanos) {}

  private static final Copy NONE = new Copy(QuotaReport.NONE, List.of(), Map.of(), 0);

  private final LongSupplier nanos;
  private volatile Copy copy = NONE;

  public QuotaGuard(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Ignores a late report with earlier quotas. */
  public synchronized void onReport(QuotaReport report) {
    if (report.number() < latest().number()) {
      return;
    }
    List<Full> full = new ArrayList<>();
    Map<String, QuotaUse> byBucket = new HashMap<>();
    for (QuotaUse quota : report.quotas()) {
      QuotaScope scope = QuotaScope.parse(quota.prefix());
      if (scope.kind() == QuotaScope.Kind.BUCKET) {
        byBucket.put(scope.name(), quota);
      } else if (quota.isFull()) {
        full.add(new Full(scope.kind(), scope.name().getBytes(UTF_8), quota));
      }
    }
    copy = new Copy(report, full, byBucket, nanos.getAsLong() + REPORT_LIFETIME.toNanos());
  }

  public QuotaReport latest() {
    return current().report;
  }

  private Copy current() {
    Copy known = copy;
    return known.report.number() > 0 && nanos.getAsLong() - known.endNanos < 0 ? known : NONE;
  }

  public boolean hasFull(QuotaScope.Kind kind) {
    for (Full full : current().full) {
      if (full.kind == kind) {
        return true;
      }
    }
    return false;
  }

  /** A full quota that covers this key of the store or of etcd. */
  public Optional<QuotaUse> obstacleToKey(QuotaScope.Kind kind, byte[] key) {
    return fullQuotasOf(kind, key).stream().findFirst();
  }

  public List<QuotaUse> fullQuotasOf(QuotaScope.Kind kind, byte[] key) {
    List<QuotaUse> covering = new ArrayList<>();
    for (Full full : current().full) {
      int length = full.prefix.length;
      if (full.kind == kind && key.length >= length && Arrays.equals(key, 0, length, full.prefix, 0, length)) {
        covering.add(full.quota);
      }
    }
    return covering;
  }

  /** One object can have many gigabytes, so it must fit into the rest of the quota. */
  public Optional<QuotaUse> obstacleToObject(String bucket, Amount more) {
    return Optional.ofNullable(current().byBucket.get(bucket)).filter(quota -> !quota.hasRoomFor(more));
  }
}
