package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.PeerId;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.NarrowLink;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** A follower catches up over a link that needs many election timeouts for what it has missed. Heartbeats share the link's queue. */
public final class NarrowLinkScenarios {
  private static final long BYTES_PER_SECOND = 1_000_000;
  private static final int MISSED_BYTES = 6_000_000;
  private static final Duration TIME_ON_LINK = Duration.ofSeconds(MISSED_BYTES / BYTES_PER_SECOND);
  private static final String LITTLE_MEMORY = "flotilla.raft.log-cache-size = 1000\n";
  private static final String NO_OLD_LOG = "flotilla.raft { snapshot-after-size = 1 MiB, retain-log-size = 0 }";

  private NarrowLinkScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        scenario("CU3", "NarrowLinkByOldEntries", LITTLE_MEMORY, 20_000),
        scenario("CU4", "NarrowLinkBySnapshot", LITTLE_MEMORY + NO_OLD_LOG, 20_000),
        scenario("CU5", "NarrowLinkWithLargeEntries", "", 1_000_000));
  }

  private static Scenario scenario(String id, String title, String config, int commandBytes) {
    return RaftStory.of(id, title, 3, LinkConditions.RELIABLE, config, (simulation, raft) -> catchUp(simulation, raft, commandBytes));
  }

  private static void catchUp(Simulation simulation, RaftProbes raft, int commandBytes) {
    PeerId leader = raft.findLeader();
    PeerId away = raft.after(leader, 1);
    simulation.crash(away);
    for (int sent = 0; sent < MISSED_BYTES; sent += commandBytes) {
      byte[] name = raft.newCommand().getBytes(StandardCharsets.UTF_8);
      simulation.await(simulation.client().submit(leader, Arrays.copyOf(name, commandBytes)));
    }
    simulation.advance(Duration.ofSeconds(30));
    long term = simulation.term(leader);
    long lastIndex = simulation.state(leader).orElseThrow().log().lastIndex();
    NarrowLink link = simulation.world().network().narrow(simulation.node(leader), simulation.node(away), BYTES_PER_SECOND, Long.MAX_VALUE);

    simulation.restart(away);

    boolean isLevel = simulation.until(() -> simulation.state(away).filter(state -> state.lastApplied() >= lastIndex).isPresent(),
        TIME_ON_LINK.multipliedBy(3).dividedBy(2));
    require(link.mostQueuedBytes() <= 2L * commandBytes + BYTES_PER_SECOND / 2, "Short queues",
        "%d bytes have waited for the link", link.mostQueuedBytes());
    require(isLevel, "Progress", "%s does not catch up, after %d bytes%n%s", away, link.carriedBytes(), simulation.describe());
    require(simulation.term(leader) == term, "No election", "the term has risen from %d to %d", term, simulation.term(leader));
  }
}
