package io.flotilla.kv.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Findings;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.Vote;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DecisionTest {
  private static final KvReply NOTHING = new KvReply.BatchApplied(true, List.of());
  private static final KvReply FOUND = new KvReply.Found(new byte[3], 1, 1);

  private final Random random = new Random(1);

  /** The second part has read too much for the first branch, which a check of the first part rules out. */
  @Test
  void aPartWithoutOperationsInTheTakenBranchRefusesNothing() {
    KvReply tooLarge = new KvReply.TooLarge(1_200_000, 1 << 20);
    Findings first = new Findings(new Findings.Positions(List.of(0), List.of(), List.of(0)), Optional.of(new KvReply.CheckFailed(0, 0, 0)),
        NOTHING, Optional.of(new KvReply.BatchApplied(true, List.of(FOUND))), 1 << 20);
    Findings second = new Findings(new Findings.Positions(List.of(), List.of(0), List.of()), Optional.empty(), tooLarge, Optional.of(tooLarge), 1 << 20);

    assertThat(Decision.of(List.of(Optional.of(new Vote.Yes(first)), Optional.of(new Vote.Yes(second)))))
        .isEqualTo(new Decision.Commit(new KvReply.BatchApplied(false, List.of(FOUND))));
  }

  @Test
  void anyVotesGiveTheDecisionThatTheRuleOfTwoPhaseCommitDemands() {
    int applied = 0;
    for (int run = 0; run < 100_000; run++) {
      List<Optional<Vote>> votes = some(() -> Optional.of(vote()).filter(_ -> random.nextInt(12) > 0));
      List<Vote> known = votes.stream().flatMap(Optional::stream).toList();
      Class<?> expected = known.stream().anyMatch(Vote.Committed.class::isInstance) ? Decision.Commit.class
          : known.stream().anyMatch(Vote.No.class::isInstance) ? Decision.Abort.class
          : known.size() < votes.size() ? Decision.Unknown.class : Decision.Commit.class;

      Decision decision = Decision.of(votes);

      assertThat(decision).isInstanceOf(expected);
      applied += decision instanceof Decision.Commit(KvReply.BatchApplied _) ? 1 : 0;
    }
    assertThat(applied).isGreaterThan(1_000);
  }

  private Vote vote() {
    return switch (random.nextInt(12)) {
      case 0 -> new Vote.Committed(reply());
      case 1 -> new Vote.No(random.nextBoolean() ? new KvResult.Busy() : reply());
      default -> new Vote.Yes(new Findings(new Findings.Positions(some(this::index), some(this::index), some(this::index)),
          maybe(new KvReply.CheckFailed(index(), 0, 0)), reply(), maybe(reply()), random.nextInt(8)));
    };
  }

  private KvReply reply() {
    return switch (random.nextInt(5)) {
      case 0 -> new KvReply.ConditionFailed(1, 1, index());
      case 1 -> new KvReply.TooLarge(2, 1);
      default -> new KvReply.BatchApplied(true, some(() -> FOUND));
    };
  }

  private int index() {
    return random.nextInt(-1, 3);
  }

  private <T> Optional<T> maybe(T value) {
    return Optional.of(value).filter(_ -> random.nextBoolean());
  }

  private <T> List<T> some(Supplier<T> next) {
    return Stream.generate(next).limit(random.nextInt(4)).toList();
  }
}
