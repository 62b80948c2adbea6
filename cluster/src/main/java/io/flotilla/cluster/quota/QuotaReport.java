package io.flotilla.cluster.quota;

import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;

/**
 * What the leader of {@code meta} sends to all nodes.
 *
 * @param number counts the changes of the quotas, but not of their use
 */
@Since(6)
public record QuotaReport(long number, List<QuotaUse> quotas) {
  public static final QuotaReport NONE = new QuotaReport(0, List.of());

  public QuotaReport {
    quotas = List.copyOf(quotas);
  }

  public Optional<QuotaUse> find(String prefix) {
    return quotas.stream().filter(quota -> quota.prefix().equals(prefix)).findFirst();
  }
}
