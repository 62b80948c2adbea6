package io.flotilla.cluster.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.register.AcceptorProtocol.Answer;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AcceptorTest {
  private static final RegisterEpoch FIRST = RegisterEpochTest.through("abc");
  private static final RegisterLimits LIMITS = new RegisterLimits(2, 1, 1);
  private static final Ballot LOW = new Ballot(1, 1, 7);
  private static final Ballot HIGH = new Ballot(1, 2, 3);
  private static final RegisterContent EMPTY = RegisterContent.fromNothing(1);

  private final Acceptor acceptor = new Acceptor(LIMITS);

  private static Answer ask(Acceptor asked, RegisterEpoch epoch, Question question) {
    return asked.answer(new AcceptorProtocol.Ask(0, epoch, question, null), "a", "a", true).answer();
  }

  @Test
  void aPromiseKeepsLowerBallotsOut() {
    ask(acceptor, FIRST, new Question.Prepare("r", HIGH, false));

    assertThat(ask(acceptor, FIRST, new Question.Prepare("r", LOW, false))).isEqualTo(new Answer.Refused(HIGH));
    assertThat(ask(acceptor, FIRST, new Question.Accept("r", LOW, EMPTY))).isEqualTo(new Answer.Refused(HIGH));
    assertThat(ask(acceptor, FIRST, new Question.Accept("r", HIGH, EMPTY))).isEqualTo(new Answer.Done());
  }

  @Test
  void evenAReadRaisesTheEpoch() {
    RegisterEpoch second = RegisterEpochTest.through("abc", "abd");
    ask(acceptor, second, new Question.Read("r"));

    assertThat(acceptor.takeChanges()).containsExactly(new AcceptorChange.Entered(second));
    assertThat(ask(acceptor, FIRST, new Question.Read("r"))).isEqualTo(new Answer.OtherEpoch(second));
  }

  @Test
  void aNodeWithAnotherFolderNeitherVotesNorStores() {
    RegisterEpoch ofLostFolder = RegisterEpoch.NONE.towards(new TreeMap<>(Map.of("a", "lost")));

    assertThat(ask(acceptor, ofLostFolder, new Question.Prepare("r", LOW, false))).isInstanceOf(Answer.OtherEpoch.class);
    assertThat(acceptor.takeChanges()).isEmpty();
  }

  @Test
  void onlyASweepAddsANameToACrowdedTable() {
    IntStream.range(0, LIMITS.maxNames()).forEach(number -> ask(acceptor, FIRST, new Question.Prepare("r" + number, LOW, false)));

    assertThat(ask(acceptor, FIRST, new Question.Prepare("new", LOW, false))).isEqualTo(new Answer.Crowded());
    assertThat(ask(acceptor, FIRST, new Question.Prepare("new", LOW, true))).isInstanceOf(Answer.Holds.class);
    assertThat(ask(acceptor, FIRST, new Question.Prepare("r0", HIGH, false))).isInstanceOf(Answer.Holds.class);
  }

  @Test
  void anAcceptorThatIsRebuiltFromItsTableGivesTheSameAnswers() {
    RandomGenerator random = new SplittableRandom(1);
    for (int step = 1; step < 500; step++) {
      Acceptor rebuilt = new Acceptor(LIMITS);
      acceptor.table().forEach(rebuilt::apply);
      String name = "r" + random.nextInt(3);
      Ballot ballot = new Ballot(1, step + random.nextInt(10), 0);
      Question question = switch (random.nextInt(4)) {
        case 0 -> new Question.Prepare(name, ballot, false);
        case 1 -> new Question.Accept(name, ballot, EMPTY);
        case 2 -> new Question.Accept(name, ballot, EMPTY.withValue(1, new byte[1], ballot));
        default -> new Question.Count();
      };
      assertThat(ask(rebuilt, FIRST, question)).isEqualTo(ask(acceptor, FIRST, question));
    }
  }
}
