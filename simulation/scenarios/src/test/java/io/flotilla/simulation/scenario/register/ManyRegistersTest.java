package io.flotilla.simulation.scenario.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.register.RegisterLimits;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.scenario.Players;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.ScenarioRun;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The product's own limits, which are too large for a scenario that is played with many seeds. */
@Tag("slow")
@Tag("consensus")
class ManyRegistersTest {
  private static final List<String> NAMES = IntStream.range(0, 1024).mapToObj(number -> "r" + number).sorted().toList();

  @Test
  void listsAndSweepsTakeSeveralPages() {
    ScenarioRun run = Players.play(new Scenario("PX", "ManyRegisters", world ->
        new RegisterStory(world, ClusterSimulation.of(world, 1, 0), RegisterLimits.STANDARD).play(ManyRegistersTest::play)), 1);

    assertThat(run.failure()).as(run.toString()).isEmpty();
  }

  private static void play(RegisterStory story) {
    story.get("n1", "r0");
    beginAll(story, NAMES, new Call.Put("v"));
    assertThat(story.list("n1")).isEqualTo(new RegisterReply.NotApplied(RegisterReply.Reason.OVERLOADED));
    story.endLoad();
    assertThat(story.list("n1")).isEqualTo(new RegisterReply.Listed(NAMES, List.of("n1"), 1));

    story.awaitSweepAfter(() -> beginAll(story, NAMES.subList(0, 1000), new Call.Delete()));

    assertThat(story.namesOn("n1")).isEqualTo(24);
    assertThat(story.list("n1")).isEqualTo(new RegisterReply.Listed(NAMES.subList(1000, 1024), List.of("n1"), 3));
  }

  private static void beginAll(RegisterStory story, List<String> names, Call call) {
    for (String name : names) {
      var _ = story.begin("n1", name, call);
    }
  }
}
