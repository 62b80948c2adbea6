package io.flotilla.simulation.scenario.kv;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.KvReply;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.Reclamation;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.DiskConditions.Space;
import io.flotilla.simulation.world.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Disks of a store become full, and later have space again. The nodes must recover without help. */
public final class FullDiskScenarios {
  private static final Duration UNTIL_KNOWN = Duration.ofSeconds(1);
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final Duration UNTIL_BACK = Duration.ofSeconds(30);
  private static final int WRITES = 30;
  private static final String LONG_LOG = "flotilla.raft { snapshot-after-entries = 10000, retain-log-size = 1 MiB }";

  private FullDiskScenarios() {}

  public static List<Scenario> all() {
    Stream<Scenario> own = Stream.of(
        KvStory.of("FD1", "OneDiskFull", 3, LinkConditions.RELIABLE, FullDiskScenarios::oneDiskFull),
        KvStory.of("FD2", "MostDisksShort", 3, LinkConditions.RELIABLE, FullDiskScenarios::mostDisksShort),
        KvStory.of("FD3", "OneShortAndOneAway", 3, LinkConditions.RELIABLE, FullDiskScenarios::oneShortAndOneAway),
        KvStory.of("FD4", "AllDisksFull", 3, LinkConditions.RELIABLE, FullDiskScenarios::allDisksFull),
        KvStory.of("FD5", "ReclaimedLogs", group -> group.peers(3).config(LONG_LOG), FullDiskScenarios::reclaimedLogs));
    return Stream.concat(own, ReclaimScenarios.all().stream()).toList();
  }

  /** The disk of one node becomes short of space, then full. Every write is still applied, and the node catches up afterwards. */
  private static void oneDiskFull(KvSimulation store) {
    KvStory.warmUp(store);
    Simulation group = store.group();
    PeerId peer = shuffled(group).getFirst();
    for (Space space : List.of(Space.LITTLE, Space.NONE)) {
      fill(group, List.of(peer), space);
      for (int i = 0; i < WRITES; i++) {
        KvStory.expect(new Outcome.Written(1), store.newClient().put(space + "-" + i, "v"));
        group.advance(PAUSE);
      }
    }
    fill(group, List.of(peer), Space.ENOUGH);
    group.runUntil(Simulation::converged, UNTIL_BACK);
  }

  /** While a majority is short of space, the store accepts only deletions and reads. When there is space again, it accepts all operations. */
  private static void mostDisksShort(KvSimulation store) {
    Simulation group = store.group();
    expectWritten(store, "a");
    expectWritten(store, "b");
    List<PeerId> peers = shuffled(group);
    fill(group, peers.subList(0, 2), Space.LITTLE);
    expectDeletionsAlone(store, "a");
    fill(group, peers, Space.LITTLE);
    expectDeletionsAlone(store, "b");
    fill(group, peers.subList(0, 2), Space.ENOUGH);
    group.advance(UNTIL_KNOWN);
    expectWritten(store, "c");
  }

  /** A node that is down cannot replace a node whose disk is short of space. Otherwise the data would fill that disk and stop the group. */
  private static void oneShortAndOneAway(KvSimulation store) {
    Simulation group = store.group();
    expectWritten(store, "a");
    List<PeerId> peers = shuffled(group);
    fill(group, peers.subList(0, 1), Space.LITTLE);
    group.crash(peers.get(1));
    group.advance(UNTIL_KNOWN);
    expectDeletionsAlone(store, "a");
    group.restart(peers.get(1));
    group.advance(UNTIL_KNOWN);
    expectWritten(store, "b");
  }

  /** No node can write for a while. Afterwards all acknowledged writes are still present, and new writes are accepted. */
  private static void allDisksFull(KvSimulation store) {
    Simulation group = store.group();
    expectWritten(store, "a");
    fill(group, group.peers(), Space.NONE);
    for (int i = 0; i < WRITES; i++) {
      Outcome _ = store.newImpatientClient().append("k", i + ",");
      group.advance(PAUSE);
    }
    fill(group, group.peers(), Space.ENOUGH);
    group.expectService(UNTIL_BACK);
    KvStory.expectValue("v", store.newClient().get("a"));
    Outcome _ = store.newClient().get("k");   // checked with the whole history at the end
  }

  /** Two replicas give up their logs while the third is down. It still catches up, and a crash of all loses nothing. */
  private static void reclaimedLogs(KvSimulation store) {
    Simulation group = store.group();
    List<PeerId> peers = shuffled(group);
    expectWritten(store, "a");
    group.crash(peers.getFirst());
    for (int i = 0; i < WRITES; i++) {
      Outcome _ = store.newClient().insist("large", new Call.Put(i + ".".repeat(2_000)));
    }
    expectWritten(store, "b");
    group.advance(UNTIL_KNOWN);
    peers.subList(1, 3).forEach(peer -> expectReclaimed(group, peer));
    group.restart(peers.getFirst());
    group.runUntil(Simulation::converged, UNTIL_BACK);
    peers.forEach(group::crash);
    peers.forEach(group::restart);
    group.expectService(UNTIL_BACK);
    KvStory.expectValue("v", store.newClient().get("b"));
  }

  private static void expectReclaimed(Simulation group, PeerId peer) {
    long before = group.logBytes(peer);
    OptionalLong applied = OptionalLong.of(group.state(peer).orElseThrow().lastApplied());
    group.node(peer).deliver(Simulation.service("g1"),
        new Reclamation.Reclaim(applied, Long.MAX_VALUE, group.world().ref("reclaimer", _ -> { })));
    require(group.until(() -> group.logBytes(peer) < before / 4, UNTIL_BACK), "Full disks",
        "%s keeps its log of %d bytes", peer, before);
  }

  private static void expectWritten(KvSimulation store, String key) {
    KvStory.expect(new Outcome.Written(1), store.newClient().insist(key, new Call.Put("v")));
  }

  private static void expectDeletionsAlone(KvSimulation store, String key) {
    store.group().advance(UNTIL_KNOWN);
    KvSimulation.Client client = store.newClient();
    KvReply refusal = store.group().await(client.kv().put("more", new byte[1]));
    require(refusal instanceof KvReply.Unavailable(KvReply.Reason reason, _) && reason == KvReply.Reason.DISKS_FULL, "Full disks",
        "a write of more data was answered with %s", refusal);
    KvStory.expectValue("v", client.get(key));
    KvStory.expect(new Outcome.Deleted(true), client.call(key, new Call.Delete()));
  }

  private static void fill(Simulation group, Collection<PeerId> peers, Space space) {
    peers.forEach(peer -> group.node(peer).disk().become(DiskConditions.FAST.with(space)));
  }

  /** Shuffles the peers, so that the leader's disk is among the first in some runs only. */
  private static List<PeerId> shuffled(Simulation group) {
    List<PeerId> left = new ArrayList<>(group.peers());
    List<PeerId> order = new ArrayList<>();
    while (!left.isEmpty()) {
      order.add(left.remove(group.world().random().nextInt(left.size())));
    }
    return order;
  }
}
