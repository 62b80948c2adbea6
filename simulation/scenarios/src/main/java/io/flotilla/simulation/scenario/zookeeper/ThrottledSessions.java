package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.throttle.Demand;
import io.flotilla.cluster.throttle.Ticket;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.Tenant;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.tree.TreeCommand;
import java.util.List;
import java.util.stream.IntStream;

/** The request batches of a session wait for admission. The story's laws check the order of their effects and answers. */
final class ThrottledSessions {
  private static final String PATH = "/a";
  private static final String NOT_APPLIED = "Refused batches are not applied";
  /** More than any window, so its ticket also outlasts a session timeout. */
  private static final long FLOOD_BYTES = 32 << 20;

  private final ZooKeeperStory story;
  private final Node node;
  private final SimulatedClient client;

  ThrottledSessions(World world) {
    story = new ZooKeeperStory(world);
    node = story.follower(0);
    client = story.connect(node);
    story.create(client, Op.Mode.PERSISTENT, PATH);
  }

  /** The pipeline is so long that its socket is paused, and delivers no pings. */
  void waitAndContinue() {
    Ticket flood = fillWindow();
    List<Call> calls = sendPipeline();
    story.advance(100);
    long renewals = renewals();
    story.world.advance(SessionLaws.TIMEOUT.dividedBy(3));
    require(calls.stream().noneMatch(Call::isDone), ZooKeeperStory.PROGRESS, "a request overtakes the batch that waits");
    require(renewals() > renewals, ZooKeeperStory.PROGRESS, "a session is not renewed while it waits");
    flood.close();
    calls.forEach(call -> story.expectAnswer(call, Wire.OK));
    story.expectLosses(client);
    story.end();
  }

  void waitTooLong() {
    Ticket flood = fillWindow();
    List<Call> calls = sendPipeline();
    story.expect(calls.getFirst()::isDone, "a batch waits forever");
    flood.close();
    story.call(client, story.set(PATH));
    require(calls.stream().allMatch(call -> call.isLost && call.effect.isEmpty()), NOT_APPLIED, "a request has passed its refused batch");
    story.expectLosses(client, CloseReason.THROTTLED);
    story.end();
  }

  /** Stands for the writes of the same user's other sessions. */
  private Ticket fillWindow() {
    Tenant tenant = Tenant.of("", ClientAddress.UNKNOWN.host());
    return story.throttle(node).enter(new Demand(tenant, Demand.Kind.SMALL_WRITE, FLOOD_BYTES, ZooKeeperStory.LIMIT, () -> true));
  }

  private List<Call> sendPipeline() {
    return IntStream.range(0, 40).mapToObj(i -> client.send(i % 3 == 1 ? new Op.GetData(PATH, false) : story.set(PATH))).toList();
  }

  private long renewals() {
    return story.laws.commands().stream().filter(TreeCommand.Renew.class::isInstance).count();
  }
}
