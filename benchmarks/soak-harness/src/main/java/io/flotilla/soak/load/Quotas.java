package io.flotilla.soak.load;

import io.flotilla.client.Entry;
import io.flotilla.client.Flotilla;
import io.flotilla.client.NotAppliedException;
import io.flotilla.soak.check.Rule;
import io.flotilla.soak.host.Operator;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Fills and empties a small quota again and again. Other quotas count the data of the other clients, and are never full. */
final class Quotas {
  private static final String LIMITED = "limited/";
  private static final int SMALL_LIMIT = 20;
  private static final int LARGE_LIMIT = 1_000_000;
  /** Their meters take part in transactions and shard moves. */
  private static final List<String> OF_KEYS = List.of("accounts/", Ballast.PREFIX, "keys/");
  private static final List<String> OF_PORTS = List.of("etcd://keys/", "s3://soak");

  private final Rule refusals = new Rule("A full quota refuses a write, which is not applied", "full quotas");
  private final Route route;
  private final Flotilla client;
  private final Rest rest;
  private boolean hasWritten;

  Quotas(Route route, Flotilla client, Rest rest) {
    this.route = route;
    this.client = client;
    this.rest = rest;
  }

  static void set(Operator operator) throws InterruptedException, TimeoutException {
    operator.setQuota(LIMITED, SMALL_LIMIT);
    for (String prefix : Stream.concat(OF_KEYS.stream(), OF_PORTS.stream()).toList()) {
      operator.setQuota(prefix, LARGE_LIMIT);
    }
  }

  Rule rule() {
    return refusals;
  }

  Worker worker() {
    return new Worker(Service.KEYS, "filler of a quota", route, 1, Duration.ofMillis(250), this::fill);
  }

  /** Throws unless each quota's use becomes that of the stored data. All writers must have stopped. */
  void awaitExactUse() throws InterruptedException, TimeoutException {
    Retries.untilAnswered("comparing the quotas with the data", () -> {
      JsonNode quotas = rest.get("/v1/quotas").path("quotas");
      for (String prefix : Stream.concat(OF_KEYS.stream(), Stream.of(LIMITED)).toList()) {
        List<Entry> entries = client.scan(prefix);
        long bytes = entries.stream().mapToLong(entry -> entry.key().length() + entry.value().length).sum();
        throwUnlessUsed(quotas, prefix, "keys", entries.size());
        throwUnlessUsed(quotas, prefix, "bytes", bytes);
      }
      for (String prefix : OF_PORTS) {
        throwUnlessUsed(quotas, prefix, "keys", KeyedLoad.KEYS.size());
      }
      return quotas;
    });
  }

  private void fill(long number) {
    String key = LIMITED + number;
    try {
      client.put(key, "filler");
      hasWritten = true;
    } catch (NotAppliedException refusal) {
      if (refusal.reason() != NotAppliedException.Reason.QUOTA_EXCEEDED) {
        throw refusal;
      }
      onRefused(key);
    }
  }

  private void onRefused(String key) {
    if (client.get(key).isPresent()) {
      refusals.fail(key + " was refused, but is stored");
    } else if (hasWritten) {
      refusals.pass();
    }
    hasWritten = false;
    client.deletePrefix(LIMITED);
  }

  private static void throwUnlessUsed(JsonNode quotas, String prefix, String unit, long stored) throws IOException {
    boolean isExact = quotas.valueStream().filter(quota -> quota.path("prefix").asString().equals(prefix))
        .anyMatch(quota -> quota.path("counted").asBoolean() && quota.path("used").path(unit).asLong() == stored);
    if (!isExact) {
      throw new IOException("%s has %d %s, but the quotas are %s".formatted(prefix, stored, unit, quotas));
    }
  }
}
