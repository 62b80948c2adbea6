package io.flotilla.port.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FairBudgetTest {
  private static final int MIB = 1 << 20;
  private static final int LIMIT = 12 * MIB;
  private static final int ALLOWANCE = 1_000;
  private static final int SMALL = 50_000;
  private static final User ALICE = new User.Named("alice");
  private static final User BOB = new User.Named("bob");

  private long nanos;
  private final FairBudget budget = new FairBudget(LIMIT, ALLOWANCE, () -> nanos);
  private final List<String> events = new ArrayList<>();

  private Share share(User user) {
    return budget.newAccount(user).newShare();
  }

  private Share stalling(User user, String name, int bytes) {
    Share share = budget.newAccount(user).newShare(() -> events.add(name + " ended"));
    assertThat(share.tryGrow(bytes)).isTrue();
    share.setAwaitsClient(true);
    return share;
  }

  /** Each share is on a new connection. Returns how many have got room. */
  private long fill(User user, int bytes) {
    return Stream.generate(() -> share(user)).takeWhile(share -> share.tryGrow(bytes)).count();
  }

  @Test
  void oneUserLeavesRoomForOthersAndLargeSharesLeaveRoomForSmallOnes() {
    assertThat(fill(ALICE, MIB)).isEqualTo(6);
    assertThat(share(ALICE).tryGrow(SMALL)).isTrue();
    assertThat(fill(BOB, MIB)).isEqualTo(3);
    assertThat(fill(ALICE, SMALL) * SMALL).isBetween(2L * MIB - SMALL, 2L * MIB);
    assertThat(fill(BOB, SMALL)).isPositive();
    assertThat(budget.heldBytes()).isBetween((long) LIMIT, (long) LIMIT + SMALL);
    assertThat(share(ALICE).tryGrow(ALLOWANCE)).isTrue();
  }

  @Test
  void withoutAccessControlEachConnectionIsAUser() {
    Account one = budget.newAccount(User.UNCHECKED);

    assertThat(Stream.generate(one::newShare).takeWhile(share -> share.tryGrow(MIB))).hasSize(6);
    assertThat(fill(User.UNCHECKED, MIB)).isEqualTo(3);
  }

  @Test
  void strangersShareASmallPartOfTheirOwnUntilTheyLogIn() {
    stalling(ALICE, "user", MIB);
    nanos += FairBudget.STALL.toNanos();
    assertThat(fill(User.STRANGER, SMALL) * SMALL).isBetween(LIMIT / 8L, LIMIT / 8L + SMALL);
    Account account = budget.newAccount(User.STRANGER);
    Share share = account.newShare();
    assertThat(share.tryGrow(SMALL)).isFalse();
    assertThat(events).as("strangers end no user's share").isEmpty();

    account.logIn(BOB);

    assertThat(share.tryGrow(SMALL)).isTrue();
    assertThat(fill(BOB, MIB)).isEqualTo(6);
  }

  @Test
  void aMessageAboveTheLimitPassesAloneAndKeepsNoSmallOneOut() {
    assertThat(share(ALICE).tryGrow(2 * LIMIT)).isTrue();

    assertThat(share(BOB).tryGrow(MIB)).isFalse();
    assertThat(share(ALICE).tryGrow(SMALL)).isTrue();
  }

  @Test
  void announcedBytesCountOnlyWhenTheyArrive() {
    assertThat(Stream.generate(() -> share(ALICE)).limit(440)).allMatch(share -> share.tryGrowTo(2_000, MIB));

    assertThat(budget.heldBytes()).isEqualTo(440 * 2_000);
    assertThat(share(ALICE).tryGrow(MIB)).isTrue();
  }

  @Test
  void waitingSharesGetRoomInTheirOrderUnlessTheirUserHasTooMuch() {
    fill(ALICE, MIB);
    Share first = share(BOB);
    assertThat(first.tryGrow(3 * MIB)).isTrue();
    for (String name : List.of("alice", "bob", "carol", "dave")) {
      assertThat(share(new User.Named(name)).growTo(2_000, 2 * MIB, () -> events.add(name))).isFalse();
    }

    first.close();

    assertThat(events).containsExactly("bob", "carol");
    assertThat(budget.heldBytes()).isEqualTo(10L * MIB);
  }

  @Test
  void aWaitingShareGetsItsAllowanceBack() {
    fill(User.UNCHECKED, SMALL);
    Share share = share(ALICE);
    assertThat(share.tryGrow(ALLOWANCE)).isTrue();
    assertThat(share.growTo(2 * ALLOWANCE, 2 * ALLOWANCE, () -> events.add("room"))).isFalse();

    share.shrink(ALLOWANCE);

    assertThat(events).containsExactly("room");
  }

  @Test
  void stalledSharesEndOnlyWhenTheirRoomIsNeededAndATrickleIsNoProgress() {
    stalling(BOB, "other", MIB);
    Share moving = stalling(ALICE, "moving", 2 * MIB);
    Share trickling = stalling(ALICE, "trickling", 2 * MIB);
    stalling(ALICE, "silent", 2 * MIB);
    assertThat(share(ALICE).growTo(MIB, MIB, () -> events.add("room"))).isFalse();
    for (int step = 0; step < 4; step++) {
      budget.endStalled();
      assertThat(events).isEmpty();
      nanos += FairBudget.STALL.toNanos() / 4;
      moving.onMoved(FairBudget.PROGRESS_BYTES / 2);
      trickling.setAwaitsClient(false);
      trickling.onMoved(100);
      trickling.setAwaitsClient(true);
    }

    budget.endStalled();
    budget.endStalled();
    assertThat(events).containsExactly("silent ended", "room");
    assertThat(fill(ALICE, MIB)).isEqualTo(3);
    assertThat(events).containsExactly("silent ended", "room", "trickling ended");
    assertThat(trickling.tryGrow(1)).isFalse();
  }

  @Test
  void stalledSharesThatHaveOverdrawnEndAlthoughNoneWaits() {
    List<Share> shares = Stream.of("first", "second", "third").map(name -> stalling(ALICE, name, SMALL)).toList();
    shares.forEach(share -> share.overdraw(5 * MIB));
    nanos += FairBudget.STALL.toNanos();

    budget.endStalled();

    assertThat(events).containsExactly("first ended");
  }

  @Test
  void aBlockedThreadEndsStalledSharesOrGivesUp() {
    stalling(ALICE, "stalled", LIMIT);
    assertThat(new BlockingShare(share(BOB), Duration.ZERO).growTo(MIB, MIB)).isFalse();
    FairBudget ticking = new FairBudget(LIMIT, 0, () -> nanos += FairBudget.STALL.toNanos() / 2);
    Share stalled = ticking.newAccount(ALICE).newShare(() -> events.add("ended"));
    stalled.overdraw(LIMIT);
    stalled.setAwaitsClient(true);

    assertThat(new BlockingShare(ticking.newAccount(BOB).newShare(), Duration.ofMinutes(3)).growTo(MIB, MIB)).isTrue();
    assertThat(events).containsExactly("ended");
  }

  /** A client that sends messages in random pieces. The server answers each at a random later time. */
  private final class Sender {
    private final Account account;
    private Share share;
    private int leftMessages = 8;
    private int size;
    private int arrived;

    Sender(User user, Random random) {
      account = budget.newAccount(user);
      begin(random);
    }

    private void begin(Random random) {
      share = account.newShare();
      size = 1 + random.nextInt(random.nextBoolean() ? 2 * MIB : 2 * SMALL);
      arrived = 0;
    }

    void step(Random random) {
      int next = Math.min(size, arrived + 1 + random.nextInt(2 * SMALL));
      if (arrived == size) {
        share.close();
        leftMessages--;
        begin(random);
      } else if (share.growTo(next, size, () -> { })) {
        arrived = next;
      }
    }
  }

  @Test
  void halfReceivedMessagesNeverBlockEachOtherOrExceedTheLimits() {
    List<User> users = List.of(ALICE, BOB, User.UNCHECKED, User.STRANGER);
    for (int seed = 1; seed <= 20; seed++) {
      Random random = new Random(seed);
      List<Sender> senders = new ArrayList<>();
      for (int number = 0; number < 200; number++) {
        senders.add(new Sender(users.get(random.nextInt(1 + seed % users.size())), random));
      }
      long boundBytes = LIMIT + FairBudget.strangerBytes(LIMIT) + 2 * (2L * MIB + 2 * SMALL) + 200 * ALLOWANCE;
      long mostBytes = 0;
      while (!senders.isEmpty()) {
        List<Sender> running = senders.stream().filter(sender -> !sender.share.awaitsRoom()).toList();
        assertThat(running).as("seed %d", seed).isNotEmpty();
        for (int step = 0; step < running.size(); step++) {
          Sender sender = running.get(random.nextInt(running.size()));
          if (sender.leftMessages > 0) {
            sender.step(random);
          }
          mostBytes = Math.max(mostBytes, budget.heldBytes());
        }
        senders.removeIf(sender -> sender.leftMessages == 0);
      }
      assertThat(mostBytes).as("seed %d", seed).isBetween(LIMIT / 2L, boundBytes);
      assertThat(budget.heldBytes()).as("seed %d", seed).isZero();
    }
  }
}
