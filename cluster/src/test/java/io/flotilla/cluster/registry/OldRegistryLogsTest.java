package io.flotilla.cluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Old logs are replayed, so a command keeps the effect of its level. Each table has the levels before and from a change. */
class OldRegistryLogsTest {
  private final RegistryStateMachine machine = new RegistryStateMachine();

  @BeforeEach
  void found() {
    assertThat(accepts(RegistryFixture.found())).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void fromLevel2OnANodeMustNameItsLevel(int level, boolean isAccepted) {
    machine.useLevel(level);

    assertThat(accepts(node(9))).isEqualTo(isAccepted);
  }

  @ParameterizedTest
  @CsvSource({"2, 2, true", "3, 2, false", "6, 6, true", "7, 6, false"})
  void aNodeJoinsOnlyIfItKnowsTheLevel(int level, int highestOfNode, boolean isAccepted) {
    machine.useLevel(level);

    assertThat(accepts(new RegistryCommand.JoinNode(node(9), highestOfNode))).isEqualTo(isAccepted);
  }

  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void fromLevel3OnAClusterHasAtMost250Nodes(int level, boolean isAccepted) {
    machine.useLevel(level);
    for (int number = 1001; number <= 1250; number++) {
      assertThat(accepts(new RegistryCommand.JoinNode(node(number), level))).isTrue();
    }

    assertThat(accepts(new RegistryCommand.JoinNode(node(1251), level))).isEqualTo(isAccepted);
  }

  private static RegistryCommand.RegisterNode node(int number) {
    return new RegistryCommand.RegisterNode("n" + number, "host", number, Optional.empty(), "", "f" + number);
  }

  private boolean accepts(RegistryCommand command) {
    return RegistryReply.CODEC.decodeTrusted(machine.apply(1, 0, RegistryCommand.CODEC.encode(command))) instanceof RegistryReply.Accepted;
  }
}
