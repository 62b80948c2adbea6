package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LeasesAndLocksTest {
  private static final Key LOCK = Key.of("{u}lock");
  private static final Lifetime.Ttl TTL = new Lifetime.Ttl(Duration.ofSeconds(1));

  private final Machine machine = new Machine();

  @Test
  void aKeyEndsWithTheLeaseOfItsLastPut() throws IOException {
    Lifetime lease = new Lifetime.Leased(grant());
    Stream.of("{u}kept", "{u}appended", "{u}permanent").forEach(key -> machine.apply(put(key, lease)));
    machine.apply(put("{u}kept", new Lifetime.Keep()));
    machine.append("{u}appended", "+");
    machine.put("{u}permanent", "");
    machine.restore(machine.snapshot());
    expireAfter(1_000);
    assertThat(machine.get("{u}kept")).isInstanceOf(KvReply.Found.class);
    expireAfter(1);
    assertThat(List.of(machine.get("{u}kept"), machine.get("{u}appended"))).containsOnly(new KvReply.NotFound());
    assertThat(machine.get("{u}permanent")).isInstanceOf(KvReply.Found.class);
    assertThat(machine.apply(put("{u}late", lease))).isEqualTo(new KvReply.NoLease());
  }

  @Test
  void anIdWithAnotherOwnerDoesNotNameTheLease() {
    LeaseId lease = ((KvReply.Granted) machine.apply(new KvRequest.Grant(LOCK, new Lifetime.Ttl(TTL.duration(), "ann")))).lease();
    assertThat(lease.owner()).isEqualTo("ann");
    assertThat(machine.apply(new KvRequest.Revoke(new LeaseId(lease.unit(), lease.number(), "bob")))).isEqualTo(new KvReply.NoLease());
    assertThat(machine.apply(new KvRequest.Revoke(lease))).isInstanceOf(KvReply.Ended.class);
  }

  @Test
  void aRefusedBatchLeavesNoLease() {
    machine.apply(new KvRequest.Batch(List.of(put("a", TTL), Machine.putOf("b", "", new Condition.VersionIs(1)))));
    assertThat(machine.machine.alarm()).isEmpty();
  }

  @Test
  void aLongLeaseSavesTheTimeEveryTenSeconds() {
    machine.apply(put("a", new Lifetime.Ttl(Duration.ofDays(1))));
    assertThat(machine.machine.alarm().orElseThrow().timeMillis()).isEqualTo(machine.timeMillis + 10_000);
  }

  @Test
  void aLeaseHasALimitOfKeysAndOfLocks() {
    Lifetime.Leased lease = new Lifetime.Leased(grant());
    assertThat(IntStream.rangeClosed(0, KvLimits.MAX_LEASE_KEYS).filter(i -> machine.apply(put("{u}" + i, lease)) instanceof KvReply.Conflict))
        .containsExactly(KvLimits.MAX_LEASE_KEYS);
    assertThat(IntStream.rangeClosed(0, KvLimits.MAX_LEASE_LOCKS)
        .filter(i -> machine.apply(new KvRequest.Join(Key.of("{u}" + i), lease, 1, new byte[0], true)) instanceof KvReply.Conflict))
        .containsExactly(KvLimits.MAX_LEASE_LOCKS);
  }

  @Test
  void holdersThatExpireTogetherPassOnDifferentTokens() {
    join(TTL);
    join(TTL);
    machine.timeMillis += 500;
    LeaseId third = ((KvReply.Queued) join(TTL)).lease();
    LeaseId fourth = ((KvReply.Queued) join(TTL)).lease();
    assertThat(join(new Lifetime.Leased(third))).as("it keeps its place").isEqualTo(new KvReply.Queued(third, 2, 2));
    expireAfter(501);
    assertThat(join(new Lifetime.Leased(third))).isEqualTo(new KvReply.Held(third, 3));
    assertThat(join(new Lifetime.Leased(fourth))).isEqualTo(new KvReply.Held(fourth, 4));
  }

  static Stream<Arguments> checks() {
    return Stream.of(
        Arguments.of(new Check.ValueIs(Key.of("a1"), Machine.bytes("x")), true),
        Arguments.of(new Check.ValueIs(Key.of("absent"), new byte[0]), false),
        Arguments.of(new Check.KeyIs(Key.of("a1"), new Condition.Absent()), false),
        Arguments.of(new Check.LockHeld(LOCK, 3), true),
        Arguments.of(new Check.LockHeld(LOCK, 0), false), // A waiting place has no token.
        Arguments.of(new Check.RangeIs(KeyRange.prefix("a"), 2, 2), true),
        Arguments.of(new Check.RangeIs(KeyRange.prefix("a"), 2, 1), false),
        Arguments.of(new Check.RangeIs(KeyRange.prefix("a"), 1, 2), false),
        Arguments.of(new Check.RangeIs(KeyRange.ALL, 3, 2), false));
  }

  @ParameterizedTest
  @MethodSource("checks")
  void aCheckSelectsTheBranch(Check check, boolean holds) {
    machine.put("a1", "x");
    machine.put("a2", "y");
    IntStream.range(0, 3).forEach(_ -> join(TTL));
    machine.apply(KvRequest.Batch.when(check).then(put("then", Lifetime.PERMANENT)).orElse(put("else", Lifetime.PERMANENT)));
    assertThat(Stream.of("then", "else").filter(key -> machine.get(key) instanceof KvReply.Found)).containsExactly(holds ? "then" : "else");
  }

  @Test
  void theValuesThatABatchReadsAreLimited() {
    machine.put("a", "x".repeat(20));
    KvRequest.Get get = new KvRequest.Get(Key.of("a"), KvRequest.Consistency.LINEARIZABLE);
    assertThat(machine.apply(new KvRequest.Batch(List.of(put("b", Lifetime.PERMANENT), get, get)))).isEqualTo(new KvReply.TooLarge(40, 32));
    assertThat(machine.get("b")).isEqualTo(new KvReply.NotFound());
  }

  private LeaseId grant() {
    return ((KvReply.Granted) machine.apply(new KvRequest.Grant(LOCK, TTL))).lease();
  }

  private KvReply join(Lifetime.Limited lifetime) {
    return machine.apply(new KvRequest.Join(LOCK, lifetime, 2, new byte[0], true));
  }

  private static KvRequest.Put put(String key, Lifetime lifetime) {
    return new KvRequest.Put(Key.of(key), new byte[0], Condition.ALWAYS, lifetime);
  }

  private void expireAfter(long millis) {
    machine.timeMillis += millis;
    machine.applyRaw(machine.machine.alarm().orElseThrow().command());
  }
}
