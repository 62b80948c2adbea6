package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.cluster.PurseCluster.CLIENT;
import static io.flotilla.simulation.scenario.cluster.PurseCluster.GROUP;
import static io.flotilla.simulation.scenario.cluster.PurseCluster.LAW;
import static io.flotilla.simulation.scenario.cluster.PurseCluster.LIMIT;
import static io.flotilla.simulation.scenario.cluster.PurseMachine.TRIPLE;

import io.flotilla.cluster.check.CheckReply;
import io.flotilla.cluster.check.CheckVerdict.Outcome;
import io.flotilla.cluster.check.LastCheck;
import io.flotilla.cluster.check.LastChecksClient;
import io.flotilla.cluster.machines.MachineClient.Result;
import io.flotilla.cluster.machines.MachinePart;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.raft.machine.UnknownEntryException;
import io.flotilla.simulation.scenario.DutyCrash;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The versions of an application's machine, and the consistency check of its replicas. */
final class VersionScenarios {
  private static final String CHECK = "Checked machine";
  private static final UUID ID = new UUID(0, 1);

  private final World world;
  private final PurseCluster purse;

  private VersionScenarios(World world) {
    this.world = world;
    this.purse = new PurseCluster(world);
  }

  static List<Scenario> all() {
    return List.of(
        new Scenario("UM7", "RollingUpgradeOfMachine", world -> new VersionScenarios(world).rollOut()),
        new Scenario("UM8", "OldCodeStops", world -> new VersionScenarios(world).rollBack()),
        new Scenario("UM9", "LearnerDelaysVersion", world -> new VersionScenarios(world).waitForLearner())
            .withWitnesses(3),
        new Scenario("UM11", "BackupsAcrossVersions", world -> new VersionScenarios(world).restore()),
        new Scenario("UM12", "MachineDiffers", world -> new VersionScenarios(world).differ()),
        new Scenario("DU3", "RaiseOutlastsItsReplica", world -> new VersionScenarios(world).killRaiser()));
  }

  /** Each node has had version 2 at some time before all have it at once. */
  private void rollOut() {
    purse.run(2, "n1", "n2");
    purse.lead("n1");
    purse.expectToStayAt(1);
    purse.expect(Result.VersionTooLow.class, purse.client(2).propose(ID, 0, TRIPLE, LIMIT));
    purse.expect(Result.VersionTooLow.class, purse.client(2).query(new byte[0], LIMIT));
    purse.expect(Result.Thrown.class, purse.client(1).propose(TRIPLE, LIMIT));
    expectCheck(Outcome.FAILED, List.of());
    world.node("n2").crash();
    purse.run(3, "n3");
    purse.expectToStayAt(1);

    world.network().setConditions(LinkConditions.UNRELIABLE);
    purse.run(3, "n2");
    purse.awaitVersion(2);
    purse.expect(150, purse.client(2).propose(ID, 0, TRIPLE, LIMIT));
    world.network().setConditions(LinkConditions.RELIABLE);
    purse.run(2, "n2");
    purse.fillLog();
    purse.run(2, "n3");
    purse.expectOn(150, "n1", "n2", "n3");
    purse.expect(450, purse.client(2).propose(TRIPLE, LIMIT));
    expectCheck(Outcome.EQUAL, List.of());
    expectNoPolling();
  }

  private void killRaiser() {
    purse.run(2, "n1", "n2");
    purse.lead("n1");
    purse.expectToStayAt(1);
    DutyCrash.kill(world.node("n1"), GROUP, "machine-versions-" + GROUP);
    purse.run(2, "n3");
    purse.awaitVersion(2);
  }

  private void expectNoPolling() {
    world.advance(Duration.ofSeconds(5));
    world.kernel().onDelivery(delivery ->
        world.check(!delivery.receiver().path().toString().contains("machine-versions"), LAW, "a node still polls"));
    world.advance(Duration.ofSeconds(2));
  }

  /** Old code meets the version in its log, in its own snapshot, and in the leader's snapshot. */
  private void rollBack() {
    purse.run(2, "n1", "n2", "n3");
    purse.awaitVersion(2);
    purse.expect(150, purse.client(2).propose(TRIPLE, LIMIT));
    expectStop(() -> purse.run(1, "n3"));
    purse.fillLog();
    purse.run(2, "n3");
    purse.expectOn(150, "n3");
    expectStop(() -> purse.run(1, "n1", "n2", "n3"));
    purse.run(2, "n1", "n2", "n3");

    purse.run(1, "n4");
    expectStop(() -> purse.place(List.of("n1", "n2", "n3"), List.of("n4")));
    purse.run(2, "n4");
    purse.place(List.of("n2", "n3", "n4"), List.of());
    purse.expectOn(150, "n2", "n3", "n4");
  }

  private void expectStop(Runnable mistake) {
    List<String> reasons = new ArrayList<>();
    world.expectFailures(failure -> failure instanceof UnknownEntryException && reasons.add(failure.getMessage()));
    mistake.run();
    require(world.kernel().until(() -> !reasons.isEmpty(), LIMIT), LAW, "a replica with old code continues");
    require(reasons.getFirst().contains("at version 2, but this program has only version 1"), LAW, "it stops with %s", reasons);
    world.advance(Duration.ofSeconds(2));
    world.expectFailures(_ -> false);
  }

  /** The witness and the client lack the machine, and delay nothing. */
  private void waitForLearner() {
    purse.run(1, "n4");
    purse.place(List.of("n1", "n2", world.idOf(3)), List.of("n4"));
    purse.run(2, "n1", "n2");
    purse.expectToStayAt(1);
    purse.run(2, "n4");
    purse.awaitVersion(2);
  }

  /** Each backup is restored into a group of the other version. The client still knows the version of the deleted group. */
  private void restore() {
    List<byte[]> ofFirst = save();
    purse.run(2, "n1", "n2", "n3");
    purse.awaitVersion(2);
    purse.expect(150, purse.client(2).propose(TRIPLE, LIMIT));
    List<byte[]> ofSecond = save();

    purse.createAgain(1);
    purse.expect(Result.Unknown.class, purse.client(2).propose(TRIPLE, LIMIT));
    purse.expect(Result.VersionTooLow.class, purse.client(2).propose(TRIPLE, LIMIT));
    expectLoad(ofSecond, "the backup has version 2, but the group is at version 1");
    purse.run(2, "n1", "n2", "n3");
    purse.awaitVersion(2);
    expectLoad(ofSecond, "done");
    purse.expect(450, purse.client(2).propose(TRIPLE, LIMIT));

    purse.createAgain(2);
    purse.awaitVersion(2);
    expectLoad(ofFirst, "done");
    purse.expect(150, purse.client(2).propose(TRIPLE, LIMIT));
    expectCheck(Outcome.EQUAL, List.of());
  }

  private List<byte[]> save() {
    return world.kernel().await(part().save(ID).thenCompose(BackupPart.Pages::next));
  }

  private void expectLoad(List<byte[]> pages, String expected) {
    purse.context(CLIENT).admission().close();
    String outcome = world.kernel().await(part().load(new BackupPart.Load(ID, 0, pages, true, 1_000))
        .handle((_, failure) -> failure == null ? "done" : failure.getMessage()));
    purse.context(CLIENT).admission().open();
    require(outcome.contains(expected), LAW, "the restore ends with: %s", outcome);
  }

  private BackupPart part() {
    return MachinePart.allIn(purse.context(CLIENT)).getFirst();
  }

  /** A throw on all replicas starts a check, which passes, also after a restart. Then one replica's amount changes. */
  private void differ() {
    purse.expect(Result.Thrown.class, purse.client(1).propose(TRIPLE, LIMIT));
    world.advance(Duration.ofSeconds(10));
    Map<String, LastCheck> checks = world.kernel().await(new LastChecksClient(purse.cluster().groups(CLIENT)).read()).orElseThrow();
    require(checks.containsKey(GROUP), CHECK, "the throw has started no check");
    purse.fillLog();
    purse.run(1, "n2");
    purse.lead("n2");
    expectCheck(Outcome.EQUAL, List.of());

    String wrong = world.idOf(1 + world.random().nextInt(3));
    purse.machine(wrong).gainUnit();
    expectCheck(Outcome.DIFFERENT, List.of(wrong));
  }

  private void expectCheck(Outcome outcome, List<String> minority) {
    CheckReply reply = world.kernel().await(purse.cluster().checks(CLIENT).run(GROUP));
    require(reply instanceof CheckReply.Ended(var verdict) && verdict.outcome() == outcome && verdict.minority().equals(minority),
        CHECK, "expected %s %s: %s", outcome, minority, reply);
  }
}
