package io.flotilla.scenarios.etcd;

import io.flotilla.etcd.wire.Method;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Seeded requests in JSON, of which some are wrong on purpose. They use at most twelve keys, because etcd keeps equal
 * entries in their order only in so short a list.
 */
final class RandomRequests {
  private static final List<String> KEYS =
      List.of("\0", "a", "a\0", "a\0b", "a/", "a/x", "a/y", "ab", "b", "c", "\377", "\377\377");
  private static final List<String> VALUES = List.of("", "\0", "1", "2", "10", "\377", "v".repeat(300));
  private static final List<Long> LEASES = List.of(1L, 2L, -3L, Long.MAX_VALUE);
  private static final List<String> FILTERS = List.of("'NOPUT'", "'NODELETE'", "7");

  record Request(Method method, String json) {}

  private final RandomGenerator random;
  private long revision = 1;

  RandomRequests(long seed) {
    random = new SplittableRandom(seed);
  }

  Request next(long currentRevision) {
    revision = currentRevision;
    return switch (random.nextInt(40)) {
      case 0 -> new Request(Method.COMPACT, object("'revision':" + (nearRevision() - 5), maybe(2, "'physical':true")));
      case 1, 2 -> new Request(Method.LEASE_GRANT,
          object("'ID':" + anyOf(LEASES), "'TTL':" + anyOf(List.of(3_600L, 7_200L, 9_000_000_001L))));
      case 3 -> new Request(Method.LEASE_REVOKE, object("'ID':" + anyOf(LEASES)));
      case 4 -> new Request(Method.LEASE_TIME_TO_LIVE, object("'ID':" + anyOf(LEASES), maybe(2, "'keys':true")));
      case 5 -> random.nextBoolean()
          ? new Request(Method.LEASE_LEASES, "{}")
          : new Request(Method.LEASE_KEEP_ALIVE, object("'ID':" + anyOf(LEASES)));
      case 6, 7 -> new Request(Method.DELETE_RANGE, deletion());
      case 8, 9, 10, 11, 12, 13, 14, 15, 16, 17 -> new Request(Method.TXN, transaction(0));
      case 18, 19, 20, 21, 22, 23, 24, 25, 26, 27 -> new Request(Method.RANGE, range());
      default -> new Request(Method.PUT, put());
    };
  }

  String watch(long startRevision, long id) {
    return "{'create_request':%s}".formatted(object(oneIn(15) ? "" : keys(), "'start_revision':" + startRevision,
        "'watch_id':" + id, maybe(2, "'prev_kv':true"), maybe(3, "'fragment':true"),
        maybe(3, "'filters':" + list(3, () -> anyOf(FILTERS)))));
  }

  long watchStart(long currentRevision) {
    revision = currentRevision;
    return switch (random.nextInt(10)) {
      case 0 -> anyOf(List.of(-1L, -2L, Long.MIN_VALUE));
      case 1 -> anyOf(List.of(1L, Long.MAX_VALUE));
      case 2, 3 -> revision + random.nextInt(6);
      case 4, 5, 6 -> Math.max(1, nearRevision() - random.nextInt(20));
      default -> 0;
    };
  }

  /** Never 0, which leaves the choice to the server. The server's own choices run into the positive ones. */
  long chosenWatchId() {
    return anyOf(List.of(Long.MIN_VALUE, -2L, -1L, 1L, 2L, 5L, 6L, 15L));
  }

  boolean oneIn(int chances) {
    return random.nextInt(chances) == 0;
  }

  <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** With a target but no order, etcd sorts only the first keys up to the limit. So that is left out too. */
  private String range() {
    String order = anyOf(List.of("NONE", "NONE", "ASCEND", "DESCEND"));
    String target = oneIn(2) ? "KEY" : anyOf(List.of("VERSION", "CREATE", "MOD", "VALUE"));
    boolean mayHaveLimit = !order.equals("NONE") || target.equals("KEY");
    return object(keys(), mayHaveLimit ? maybe(2, "'limit':" + random.nextInt(-1, 5)) : "",
        maybe(3, "'revision':" + nearRevision()),
        "'sort_order':'%s','sort_target':'%s'".formatted(order, target), maybe(5, "'keys_only':true"),
        maybe(8, "'count_only':true"),
        maybe(8, "'serializable':true"), maybe(8, "'min_mod_revision':" + nearRevision()),
        maybe(8, "'max_mod_revision':" + nearRevision()),
        maybe(8, "'min_create_revision':" + nearRevision()), maybe(8, "'max_create_revision':" + nearRevision()));
  }

  String put() {
    boolean ignoresValue = oneIn(12);
    return object(key(), ignoresValue && !oneIn(5) ? "" : "'value':'%s'".formatted(Messages.base64(anyOf(VALUES))),
        maybe(5, "'lease':" + anyOf(LEASES)), maybe(2, "'prev_kv':true"), ignoresValue ? "'ignore_value':true" : "",
        maybe(12, "'ignore_lease':true"));
  }

  private String deletion() {
    return object(oneIn(3) ? keys() : key(), maybe(2, "'prev_kv':true"));
  }

  private String transaction(int depth) {
    return object("'compare':" + list(2, this::compare), "'success':" + branch(depth), "'failure':" + branch(depth));
  }

  private String branch(int depth) {
    return oneIn(200)
        ? Collections.nCopies(random.nextInt(126, 131), "{'request_range':{'key':'YQ=='}}").toString()
        : list(3, () -> operation(depth));
  }

  private String operation(int depth) {
    return switch (random.nextInt(depth < 2 ? 8 : 7)) {
      case 0, 1, 2 -> "{'request_put':%s}".formatted(put());
      case 3 -> oneIn(30) ? "{}" : "{'request_delete_range':%s}"
          .formatted(object(key(), maybe(2, "'prev_kv':true"), maybe(3, "'range_end':'Yg=='")));
      case 4, 5, 6 -> "{'request_range':%s}".formatted(range());
      default -> "{'request_txn':%s}".formatted(transaction(depth + 1));
    };
  }

  private String compare() {
    String operand = switch (random.nextInt(5)) {
      case 0 -> "'target':'VERSION','version':" + random.nextInt(4);
      case 1 -> "'target':'CREATE','create_revision':" + (oneIn(2) ? 0 : nearRevision());
      case 2 -> "'target':'MOD','mod_revision':" + nearRevision();
      case 3 -> "'target':'VALUE','value':'%s'".formatted(Messages.base64(anyOf(VALUES)));
      default -> "'target':'LEASE','lease':" + (oneIn(2) ? 0 : anyOf(LEASES));
    };
    return object(oneIn(4) ? keys() : key(),
        "'result':'%s'".formatted(anyOf(List.of("EQUAL", "GREATER", "LESS", "NOT_EQUAL"))), operand);
  }

  private String key() {
    return oneIn(100) ? "" : "'key':'%s'".formatted(Messages.base64(anyOf(KEYS)));
  }

  private String keys() {
    String end = oneIn(4) ? "" : "'range_end':'%s'".formatted(Messages.base64(oneIn(3) ? "\0" : anyOf(KEYS)));
    return Stream.of(key(), end).filter(field -> !field.isEmpty()).collect(Collectors.joining(","));
  }

  private long nearRevision() {
    return revision + 1 - random.nextInt(12);
  }

  private String list(int longest, Supplier<String> element) {
    return Stream.generate(element).limit(random.nextInt(longest + 1)).toList().toString();
  }

  private String maybe(int chances, String field) {
    return oneIn(chances) ? field : "";
  }

  private static String object(String... fields) {
    return Stream.of(fields).filter(field -> !field.isEmpty()).collect(Collectors.joining(",", "{", "}"));
  }
}
