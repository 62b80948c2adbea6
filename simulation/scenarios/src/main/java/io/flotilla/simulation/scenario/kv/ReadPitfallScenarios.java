package io.flotilla.simulation.scenario.kv;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.Together;
import io.flotilla.simulation.scenario.raft.RaftProbes;
import io.flotilla.simulation.scenario.raft.RaftStory;
import io.flotilla.simulation.scenario.raft.Sides;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Network;
import io.flotilla.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Scripted runs that random tests rarely find: which servers may answer a read, and which must. */
public final class ReadPitfallScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration A_MOMENT = Duration.ofMillis(30);

  /** Drift of each clock. Two clocks then differ by no more than leases tolerate. */
  private static final double DRIFT = 0.1;
  private static final Duration READ_EVERY = Duration.ofMillis(4);
  private static final int READS = 250;
  private static final int LEASE_WRITES = 20;
  private static final Duration IMPATIENCE = Duration.ofMillis(200);   // of a reader that no server may answer
  private static final Duration ONE_BY_ONE = Duration.ofNanos(200_000);   // longer than a message takes, so messages arrive in order
  private static final LinkConditions SLOW = new LinkConditions(Delay.millis(2, 5), Delay.millis(2, 5), 0, 0, 0, 0);
  private static final int ROUNDS = 60;   // more than the next term has started when the replies arrive
  private static final LinkConditions LATE_QUESTIONS = new LinkConditions(Delay.millis(400, 700), Delay.micros(50, 150), 0, 0, 0, 0);
  private static final LinkConditions LATE_ANSWERS = new LinkConditions(Delay.micros(50, 150), Delay.millis(200, 300), 0, 0, 0, 0);
  private static final LinkConditions NO_MORE_QUESTIONS = new LinkConditions(Delay.micros(50, 150), Delay.micros(50, 150), 1, 0, 0, 0);

  private ReadPitfallScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        new Scenario("PF2", "LeaseAfterTransfer", ReadPitfallScenarios::leaseAfterTransfer),
        new Scenario("PF3", "DeposedLeaderReads", world -> deposedLeaderReads(world, 0)),
        new Scenario("PF4", "DeposedLeaderReadsByASlowClock", world -> deposedLeaderReads(world, DRIFT)),
        RaftStory.of("PF12", "ReadsWhileTheGroupShrinks", 3, SLOW, "", ReadPitfallScenarios::readsWhileTheGroupShrinks),
        RaftStory.of("PF14", "RefusalsOfAnEarlierTerm", 3, LinkConditions.RELIABLE, ReadPitfallScenarios::refusalsOfAnEarlierTerm),
        RaftStory.of("PF15", "AloneAfterRestart", 3, LinkConditions.RELIABLE, ReadPitfallScenarios::aloneAfterRestart),
        KvStory.of("PF40", "DeposedLeaderLeases", 3, LinkConditions.RELIABLE, ReadPitfallScenarios::deposedLeaderLeases));
  }

  /** A leader that told another server to campaign may be deposed before its lease ends, without learning about it (thesis §6.4.1). */
  private static void leaseAfterTransfer(World world) {
    Simulation simulation = Simulation.in(world).peers(3).start();
    RaftProbes raft = new RaftProbes(simulation);
    PeerId former = raft.findLeader();
    PeerId target = raft.after(former, 1);
    PeerId third = raft.after(former, 2);
    world.network().cut(simulation.node(third), simulation.node(former));    // so that it does not learn about the election
    CompletionStage<?> _ = simulation.client().transferLeadership(former, target);
    boolean _ = simulation.until(() -> simulation.term(target) > simulation.term(former), LIMIT);
    world.network().cut(simulation.node(target), simulation.node(former));
    require(simulation.until(() -> simulation.watch().leads(target), LIMIT), "Progress", "%s does not take over", target);
    CompletionStage<Reply> written = simulation.client().propose(target, "new".getBytes(StandardCharsets.UTF_8));
    boolean _ = simulation.until(() -> written.toCompletableFuture().isDone(), Duration.ofMillis(100));
    // The law of linearizable reads checks the reply, if there is one.
    CompletionStage<Reply> read = simulation.client().leaseRead(former);
    simulation.advance(A_MOMENT);
    Optional<Reply> answer = Optional.ofNullable(read.toCompletableFuture().getNow(null));
    world.line("the former leader answers %s", answer);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A leader is cut off from its group, but not from its clients. They keep reading from it while its successor acknowledges writes. Its answers
   * must not be stale, whether it confirms its leadership with the other servers or uses its lease (§8, thesis §6.4).
   *
   * @param drift the leader's clock is slow by this fraction, and all others are fast by it. So its lease lasts longer than it measures
   */
  private static void deposedLeaderReads(World world, double drift) {
    Simulation simulation = Simulation.in(world).peers(5).config("flotilla.raft.election-timeout-max = 360 ms").start();
    RaftProbes raft = new RaftProbes(simulation);
    PeerId former = raft.findLeader();
    List<PeerId> others = simulation.peers().stream().filter(peer -> !peer.equals(former)).toList();
    simulation.node(former).runClockAt(1 - drift);
    others.forEach(peer -> simulation.node(peer).runClockAt(1 + drift));
    simulation.advance(LIMIT);
    others.forEach(peer -> {
      world.network().cut(simulation.node(former), simulation.node(peer));
      world.network().cut(simulation.node(peer), simulation.node(former));
    });
    readThereWriteElsewhere(simulation, raft, former);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /** For a second, clients read from one server and write to any other leader. The laws of reads check all answers. */
  private static void readThereWriteElsewhere(Simulation simulation, RaftProbes raft, PeerId former) {
    for (int i = 0; i < READS; i++) {
      byte[] command = raft.newCommand().getBytes(StandardCharsets.UTF_8);
      simulation.leaders().stream().filter(peer -> !peer.equals(former)).forEach(peer -> simulation.client().propose(peer, command));
      CompletionStage<Reply> _ = simulation.client().leaseRead(former);
      CompletionStage<Reply> _ = simulation.client().read(former);
      simulation.advance(READ_EVERY);
    }
  }

  /**
   * A leader becomes the only member while it confirms its leadership for some reads. After that no reply of another server can confirm them. In
   * a swarm run (seed 12), these reads and all later ones waited forever.
   */
  private static void readsWhileTheGroupShrinks(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    CompletionStage<?> _ = simulation.client().changeMembership(leader, List.of(leader), List.of());
    // A read after the change would start another round, and so complete the earlier ones.
    for (int i = 0; i < READS && !raft.isIn(leader, Membership.ofVoters(List.of(leader))); i++) {
      CompletionStage<Reply> _ = simulation.client().localRead(leader);
      simulation.advance(ONE_BY_ONE);
    }
    simulation.disconnect(leader);
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.expectService(LIMIT);
  }

  /**
   * A server refuses an append from an earlier term with its current term. This must not confirm anything in the current term. 1. A server
   * leads, and its requests to a second server are slow. 2. A third server leads, then the first one again, which restarts its count of rounds.
   * 3. The second server follows it and refuses the old requests, and these replies are slow as well. 4. The leader is cut off, and the other
   * two elect a new one. 5. The replies arrive with round numbers higher than any that the leader has used in this term.
   */
  private static void refusalsOfAnEarlierTerm(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId other = raft.after(leader, 1);
    PeerId third = raft.after(leader, 2);
    Network network = simulation.world().network();
    network.setConditions(simulation.node(leader), simulation.node(other), LATE_QUESTIONS);
    for (int i = 0; i < ROUNDS; i++) {
      CompletionStage<Reply> _ = simulation.client().read(leader);
      simulation.advance(ONE_BY_ONE.multipliedBy(5));
    }
    network.setConditions(simulation.node(leader), simulation.node(other), LinkConditions.RELIABLE);
    handOver(simulation, leader, third);
    handOver(simulation, third, leader);
    require(simulation.until(() -> simulation.term(other) == simulation.term(leader), LIMIT), "Progress", "%s does not follow", other);
    simulation.advance(A_MOMENT);
    network.setConditions(simulation.node(other), simulation.node(leader), LATE_ANSWERS);
    // Unlike after a cut, the earlier requests still arrive.
    network.setConditions(simulation.node(leader), simulation.node(other), NO_MORE_QUESTIONS);
    network.cut(simulation.node(leader), simulation.node(third));
    network.cut(simulation.node(third), simulation.node(leader));
    readThereWriteElsewhere(simulation, raft, leader);
    network.setConditions(simulation.node(other), simulation.node(leader), LinkConditions.RELIABLE);
    network.setConditions(simulation.node(leader), simulation.node(other), LinkConditions.RELIABLE);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  private static void handOver(Simulation simulation, PeerId leader, PeerId successor) {
    CompletionStage<?> _ = simulation.client().transferLeadership(leader, successor);
    require(simulation.until(() -> simulation.watch().leads(successor), LIMIT), "Progress", "%s does not take over", successor);
  }

  /**
   * C_new makes one server the only member. It crashes when C_new is on its disk, and returns before any server knows that C_new is committed.
   * It must not lead at once, as the only member of an old group would. The author of C_new, which is no longer a member, leads until C_new is
   * committed. It serves reads by a lease that relies on the server's promise to wait (thesis §6.4.1).
   */
  private static void aloneAfterRestart(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId alone = raft.after(leader, 1);
    Membership next = Membership.ofVoters(List.of(alone));
    CompletionStage<?> _ = simulation.client().changeMembership(leader, next.voters(), next.learners());
    raft.awaitEntered(leader, next);
    simulation.world().network().cut(simulation.node(alone), simulation.node(leader));
    raft.awaitEntered(alone, next);
    simulation.advance(A_MOMENT);   // now it is on the disk
    simulation.crash(alone);
    simulation.restart(alone);
    readThereWriteElsewhere(simulation, raft, leader);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * The same with the store. One client reads by the lease of a leader that is cut off from its group, and reaches no other server. Another
   * client writes through the new leader. The router must mark such a read as a lease read, because the deposed leader also answers stale reads.
   * It must answer them, for clients that reach no other server.
   */
  private static void deposedLeaderLeases(KvSimulation store) {
    KvStory.warmUp(store);
    Simulation group = store.group();
    PeerId former = group.leader().orElseThrow();
    List<PeerId> others = group.peers().stream().filter(peer -> !peer.equals(former)).toList();
    KvSimulation.Client reader = store.newClient(IMPATIENCE);
    KvSimulation.Client writer = store.newClient();
    KvStory.expect(new Outcome.Written(1), reader.put("k", "0"));
    Sides.split(group, List.of(former), others);
    Sides.keepFrom(group, reader, others);
    Sides.keepFrom(group, writer, List.of(former));
    Together both = new Together(group);
    both.go("writer", () -> {
      for (int i = 1; i <= LEASE_WRITES; i++) {
        KvStory.expect(new Outcome.Written(i + 1), writer.insist("k", new Call.Put(Integer.toString(i))));
      }
    });
    both.go("reader", () -> {
      while (both.underWay() > 1) {
        Outcome _ = reader.leaseGet("k");
        group.advance(READ_EVERY);
      }
    });
    both.join(LIMIT);
    require(group.until(() -> !group.watch().leads(former), LIMIT), "Progress", "%s does not step down", former);
    KvSimulation.Client undemanding = store.newClient();
    Sides.keepFrom(group, undemanding, others);
    KvReply reply = group.await(undemanding.kv().execute(new KvRequest.Get(Key.of("k"), KvRequest.Consistency.STALE)));
    require(reply instanceof KvReply.Found, "Contract", "a stale read was answered with %s", reply);
  }
}
