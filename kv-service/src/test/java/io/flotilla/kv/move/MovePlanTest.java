package io.flotilla.kv.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.Shard.Move;
import io.flotilla.cluster.sharding.Shard.Stage;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.MoveState;
import io.flotilla.kv.Ownership;
import io.flotilla.kv.Ownership.Phase;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovePlanTest {
  private static final long MOVE = 7;

  /** The two groups, each as its phase and the number of its latest move. {@code -}: not asked yet. */
  @ParameterizedTest(name = "{0}: g1 {1}, g2 {2}, copy {3}: {4}")
  @CsvSource({
      "COPYING,     -,              -,              none,     'Tell[group=g1, step=HAND_OVER]'",
      "COPYING,     HANDING_OVER 7, -,              none,     'Tell[group=g2, step=TAKE_OVER]'",
      "COPYING,     HANDING_OVER 7, TAKING_OVER 7,  none,     Copy[]",
      "COPYING,     HANDING_OVER 7, TAKING_OVER 7,  short,    'Tell[group=g1, step=FREEZE]'",
      "COPYING,     FROZEN 7,       TAKING_OVER 7,  short,    Copy[]",
      "COPYING,     FROZEN 7,       TAKING_OVER 7,  complete, Commit[]",
      "COPYING,     FROZEN 7,       TAKING_OVER 7,  stuck,    Cancel[problem=stuck]",
      "COPYING,     SERVING 9,      TAKING_OVER 7,  none,     Cancel[problem=g1 still has these keys in another move or is closed for a restore]",
      "COPYING,     SERVING 0,      ABSENT 9,       none,     Cancel[problem=g2 still has these keys in another move or is closed for a restore]",
      "HANDED_OVER, -,              -,              none,     'Tell[group=g2, step=ACTIVATE]'",
      "HANDED_OVER, FROZEN 7,       SERVING 7,      stuck,    'Tell[group=g1, step=RELEASE]'",
      "HANDED_OVER, ABSENT 7,       SERVING 7,      none,     End[]",
      "CANCELLED,   SERVING 0,      -,              none,     'Tell[group=g1, step=RESUME]'",
      "CANCELLED,   SERVING 7,      ABSENT 0,       none,     'Tell[group=g2, step=DISCARD]'",
      "CANCELLED,   SERVING 7,      ABSENT 7,       none,     End[]"})
  void theNextActionFollowsFromWhatTheGroupsSay(Stage stage, String from, String to, String copy, String action) {
    CopyProgress progress = switch (copy) {
      case "short" -> CopyProgress.NOTHING.withPage(Optional.empty(), 100);
      case "complete" -> CopyProgress.NOTHING.beginPass(new CopyProgress.Moment(1, 1, true)).withPage(Optional.empty(), 100);
      default -> CopyProgress.NOTHING;
    };
    Move move = new Move(MOVE, "g1", "g2", false, stage, "");
    assertThat(MovePlan.next(move, state(from, CopyProgress.NOTHING), state(to, progress), Optional.of(copy).filter("stuck"::equals))).hasToString(action);
  }

  private static Optional<MoveState> state(String text, CopyProgress copy) {
    if (text.equals("-")) {
      return Optional.empty();
    }
    String[] words = text.split(" ", -1);
    return Optional.of(new MoveState(new Ownership(Phase.valueOf(words[0]), Long.parseLong(words[1]), "other"), Optional.of(copy)));
  }
}
