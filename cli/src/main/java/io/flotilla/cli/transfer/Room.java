package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Retries;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Books the writes of an import on the quotas and on the store's free space, in their order, and refuses the first one that would not fit. */
final class Room {
  /** The quotas of etcd and of buckets. */
  private static final Pattern OF_OTHER_SERVICE = Pattern.compile("(etcd|s3)://");
  /** About what the store needs for a key, in addition to its name and its value. */
  private static final long RECORD_BYTES = 104;

  /** One quota, with the use that the writes so far would give it. */
  private static final class Account {
    final String prefix;
    final long maxBytes;
    final long maxKeys;
    long bytes;
    long keys;

    Account(JsonNode quota) {
      prefix = quota.path("prefix").asString();
      maxBytes = limitOf(quota, "bytes");
      maxKeys = limitOf(quota, "keys");
      bytes = quota.at("/used/bytes").asLong();
      keys = quota.at("/used/keys").asLong();
    }

    private static long limitOf(JsonNode quota, String name) {
      JsonNode limit = quota.path("limit").path(name);
      return limit.isNumber() ? limit.asLong() : Long.MAX_VALUE;
    }

    boolean covers(Entry entry) {
      return entry.key().toString().startsWith(prefix);
    }

    /** A quota that has reached either limit refuses all growth, and a limit of 0 refuses all writes. */
    boolean hasRoomFor(long moreBytes) {
      return moreBytes > 0 ? bytes + moreBytes <= maxBytes && keys < maxKeys : Math.min(maxBytes, maxKeys) > 0;
    }

    String reachedLimit() {
      return keys < maxKeys ? Quantities.bytes(maxBytes) : Quantities.count(maxKeys, "key");
    }
  }

  private final List<Account> accounts;
  private final long freeBytes;
  private long bookedBytes;

  Room(Retries nodes) throws IOException {
    accounts = Endpoints.ok(nodes.send(Endpoints.Request.get("/v1/quotas"))).path("quotas").valueStream().map(Account::new)
        .filter(account -> !OF_OTHER_SERVICE.matcher(account.prefix).lookingAt()).toList();
    freeBytes = freeBytesOf(Endpoints.ok(nodes.send(Endpoints.Request.get("/v1/nodes"))).path("nodes"));
  }

  /** What a majority of the nodes with data have free, because a group needs no more. One group may get all of the import. */
  private static long freeBytesOf(JsonNode nodes) {
    long[] sorted = nodes.valueStream()
        .filter(node -> node.path("freeBytes").isNumber() && node.path("replicas").asInt() > 0 && !node.path("witness").asBoolean(false))
        .mapToLong(node -> node.path("freeBytes").asLong()).sorted().toArray();
    return sorted.length == 0 ? Long.MAX_VALUE : sorted[(sorted.length - 1) / 2];
  }

  /** Whether this entry of the input needs no booking, because it has room whatever is stored. */
  boolean isCertainFor(Entry entry, Spool input) {
    return input.sizeBytes() + input.count() * RECORD_BYTES <= freeBytes && accounts.stream().noneMatch(account -> account.covers(entry));
  }

  /**
   * The entry's key gets a value of this size, in place of the stored one. A value that shrinks makes no room, because the nodes
   * learn of freed bytes only seconds later.
   */
  void book(Entry entry, Optional<byte[]> stored, long valueBytes) throws BadFileException {
    long moreBytes = stored.isPresent() ? valueBytes - stored.get().length : entry.key().utf8().length + valueBytes;
    for (Account account : accounts) {
      if (!account.covers(entry)) {
        continue;
      }
      if (!account.hasRoomFor(moreBytes)) {
        throw entry.refused("the quota of '%s' allows %s, and has room only for the input before this; delete data, or have the quota raised"
            .formatted(Printable.line(account.prefix), account.reachedLimit()));
      }
      account.bytes += Math.max(0, moreBytes);
      account.keys += stored.isPresent() ? 0 : 1;
    }
    bookedBytes += stored.isPresent() ? Math.max(0, moreBytes) : moreBytes + RECORD_BYTES;
    if (bookedBytes > freeBytes) {
      throw entry.refused("the store has %s free, which is room only for the input before this; delete data, or give the nodes more space"
          .formatted(Quantities.bytes(freeBytes)));
    }
  }
}
