package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** All nodes change the access list at once, starting from a list that still has a revoked token. Then {@code meta} loses its majority. */
public final class AccessScenario {
  private static final String LAW = "Access list";

  private AccessScenario() {}

  public static Scenario scenario() {
    return new Scenario("AC1", "RevokedTokenStaysRevoked", AccessScenario::play);
  }

  private static void play(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1).withAccessControl();
    world.nodes().forEach(Node::start);
    AccessClient follower = cluster.access("n4");
    AccessClient admin = cluster.access("n1");
    for (UnaryOperator<AccessList> change : List.<UnaryOperator<AccessList>>of(list -> list.withName("app", Permissions.ALL),
        list -> list.withToken("hash", new AccessList.Token("id", "app", Optional.empty())))) {
      cluster.expectDone(ShardStory.LIMIT, () -> admin.change(admin.copy().orElse(AccessList.EMPTY), change));
    }
    AccessList outdated = admin.copy().orElseThrow();
    world.network().setConditions(LinkConditions.UNRELIABLE);
    cluster.expectDone(ShardStory.LIMIT, () -> admin.change(outdated, list -> list.withoutToken("id")));
    world.nodes().forEach(node -> world.kernel().go("operator",
        () -> cluster.expectDone(ShardStory.LIMIT, () -> cluster.access(node.id()).change(outdated, list -> list.withName(node.id(), Permissions.NONE)))));

    BooleanSupplier isRight = () -> follower.copy().filter(list -> list.names().size() == 1 + world.nodes().size() && list.tokens().isEmpty()).isPresent();
    require(world.kernel().until(isRight, Duration.ofSeconds(30)), LAW, "a change is lost: %s", follower.copy());
    List.of("n1", "n2").forEach(node -> world.node(node).crash());
    world.advance(Duration.ofSeconds(6));
    require(isRight.getAsBoolean(), LAW, "without meta, the copy is %s", follower.copy());
  }
}
