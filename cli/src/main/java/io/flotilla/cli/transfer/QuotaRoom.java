package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Retries;
import io.flotilla.cluster.quota.QuotaLimits;
import io.flotilla.cluster.quota.QuotaScope;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.kv.Key;
import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.text.Printable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Books the writes of an import on the quotas, in their order, and refuses the first one that would not fit. */
final class QuotaRoom {
  private static final class Account {
    final QuotaUse before;
    Amount used;

    Account(QuotaUse before) {
      this.before = before;
      this.used = before.used();
    }

    boolean covers(Key key) {
      return key.toString().startsWith(before.prefix());
    }

    /** A quota that has reached either limit refuses all growth. */
    boolean hasRoomFor(Amount more) {
      QuotaUse now = new QuotaUse(before.prefix(), before.limits(), used, before.isCounted());
      return now.hasRoomFor(more) && (more.bytes() <= 0 || !now.isFull());
    }
  }

  private final List<Account> accounts;

  QuotaRoom(Retries nodes) throws IOException {
    accounts = Endpoints.ok(nodes.send(Endpoints.Request.get("/v1/quotas"))).path("quotas").valueStream().map(QuotaRoom::useOf)
        .filter(quota -> QuotaScope.parse(quota.prefix()).kind() == QuotaScope.Kind.KEYS).map(Account::new).toList();
  }

  private static QuotaUse useOf(JsonNode quota) {
    return new QuotaUse(quota.path("prefix").asString(), new QuotaLimits(limitOf(quota, "bytes"), limitOf(quota, "keys")),
        new Amount(quota.at("/used/bytes").asLong(), quota.at("/used/keys").asLong()), quota.path("counted").asBoolean());
  }

  private static Optional<Long> limitOf(JsonNode quota, String name) {
    return Optional.of(quota.path("limit").path(name)).filter(JsonNode::isNumber).map(JsonNode::asLong);
  }

  boolean covers(Entry entry) {
    return accounts.stream().anyMatch(account -> account.covers(entry.key()));
  }

  /** The entry's key gets a value of this size, in place of the stored one. */
  void book(Entry entry, Optional<byte[]> stored, long valueBytes) throws BadFileException {
    Amount more = stored.map(value -> new Amount(valueBytes - value.length, 0))
        .orElseGet(() -> new Amount(entry.key().utf8().length + valueBytes, 1));
    for (Account account : accounts) {
      if (!account.covers(entry.key())) {
        continue;
      }
      if (!account.hasRoomFor(more)) {
        throw entry.refused("the quota of '%s' has room only for the input before this. It uses %s; delete data, or have the quota raised"
            .formatted(Printable.line(account.before.prefix()), account.before.describe()));
      }
      account.used = account.used.plus(more);
    }
  }
}
