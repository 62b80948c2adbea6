package io.flotilla.simulation.scenario.backup;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.backup.BackupStory.CUTS;
import static io.flotilla.simulation.scenario.backup.BackupStory.DOOR;
import static io.flotilla.simulation.scenario.backup.BackupStory.HOLDS;
import static io.flotilla.simulation.scenario.backup.BackupStory.OWNER;
import static io.flotilla.simulation.scenario.backup.BackupStory.TO_G2;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Backup;
import io.flotilla.kv.backup.Backups;
import io.flotilla.simulation.cluster.MoveWatch;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.scenario.records.Spills;
import io.flotilla.simulation.world.Node;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One scenario for each rule of the write freeze, and for each failure in {@code docs/backup-reference.md}. */
public final class BackupScenarios {
  private static final UUID OTHER = new UUID(2, 2);
  private static final String MOVED = "04";

  private BackupScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        BackupStory.of("BK1", "CutWaitsForAllHolds", story -> writeWhileGated(story, HOLDS.and(TO_G2))),
        BackupStory.of("BK2", "WritesWaitForTheCut", story -> writeWhileGated(story, CUTS.and(TO_G2))),
        BackupStory.of("BK3", "CutWaitsForPreparedParts", BackupScenarios::preparedPart),
        BackupStory.of("BK4", "CutWaitsForAFrozenMove", BackupScenarios::frozenMove),
        BackupStory.of("BK5", "FreezeWaitsForTheCut", BackupScenarios::moveDuringHold),
        BackupStory.of("BK6", "LateHoldIsAnotherHold", BackupScenarios::lateHold),
        BackupStory.of("BK7", "LeasesExpireAfterTheCut", BackupScenarios::expiringLease),
        BackupStory.of("BK8", "AskingNodeDies", BackupScenarios::askingNodeDies),
        BackupStory.of("BK9", "ReaderIsSlowAndDies", BackupScenarios::slowReader),
        BackupStory.of("BK10", "LeadersChangeAfterTheCut", BackupScenarios::leadersChange),
        BackupStory.of("BK11", "GroupWithoutMajority", BackupScenarios::deadGroup),
        BackupStory.of("BK12", "OwnFollowerHasNoView", BackupScenarios::followerHasNoView),
        Spills.during(BackupStory.of("RD13", "SpillsDuringBackup", BackupScenarios::spills)));
  }

  /** The cut has keys in the database and in the tree. Later spills replace both before the first page is read. */
  private static void spills(BackupStory story) {
    String filler = "00-filler";
    story.cluster.put(DOOR, "00-spilled", "old");
    Spills.force(story.world, story.cluster, DOOR, filler);
    story.cluster.put(DOOR, "00-latest", "old");
    Backup backup = Pages.valueOf(story.await(story.backups.begin(OWNER)));
    List<String> keys = List.of("00-spilled", "00-latest");
    keys.forEach(key -> story.cluster.put(DOOR, key, "new"));
    Spills.force(story.world, story.cluster, DOOR, filler);
    SortedMap<String, String> values = Pages.valueOf(story.witnesses.read(backup, 0, () -> { }));
    keys.forEach(key -> require("old".equals(values.get(key)), Witnesses.LAW, "%s is %s in the backup", key, values.get(key)));
  }

  private static void writeWhileGated(BackupStory story, Predicate<GroupRequest> held) {
    var _ = story.backUpUntil(held);
    story.writeMeanwhile();
    KvReply read = story.await(story.cluster.client(DOOR).get(MOVED));
    require(read instanceof KvReply.Found, "Contract", "a read during the hold gets %s", read);
    story.openGateAfter(300);
  }

  private static void preparedPart(BackupStory story) {
    Gate commits = new Gate(story.cluster.groups(DOOR));
    commits.hold(Gate.commands(VoteCommand.Commit.class).and(TO_G2));
    story.witnesses.transfer(story.cluster.newClient(DOOR, commits), 0, 2);
    story.shards.advance(30);
    story.shards.go(() -> story.expectBackup(OWNER));
    story.shards.advance(200);
    commits.open();
  }

  private static void frozenMove(BackupStory story) {
    var _ = story.backUpUntil(HOLDS);
    List<MoveWatch.Applied> applied = story.cluster.moves().applied();
    int before = applied.size();
    story.shards.go(() -> story.moveToG2(MOVED));
    story.world.kernel().until(() -> applied.stream().skip(before)
        .anyMatch(step -> step.command() instanceof MoveCommand.Advance advance && advance.step() == MoveCommand.Step.FREEZE),
        ShardStory.LIMIT);
    story.gate.open();
  }

  private static void moveDuringHold(BackupStory story) {
    var _ = story.backUpUntil(CUTS);
    story.moveToG2(MOVED);
    story.openGateAfter(600);
  }

  /** The write freeze of g2 expires, clients write, and a late copy of the command holds g2 again before the cut arrives. */
  private static void lateHold(BackupStory story) {
    var _ = story.backUpUntil(CUTS.and(TO_G2));
    story.witnesses.count();
    story.await(story.cluster.groups(DOOR).send(story.sent.stream().filter(HOLDS.and(TO_G2)).findFirst().orElseThrow()));
    story.gate.open();
  }

  /** A client writes in g1 while the leased key of g2 still exists. So no moment lacks both. */
  private static void expiringLease(BackupStory story) {
    KvClient client = story.cluster.client(DOOR);
    String leased = "02{leased}";
    story.await(client.execute(new KvRequest.Put(Key.of(leased), new byte[1], KvRequest.Condition.ALWAYS,
        new Lifetime.Ttl(KvLimits.MIN_TTL, ""))));
    story.shards.advance(600);
    CompletableFuture<SortedMap<String, String>> backup = story.backUpUntil(CUTS.and(TO_G2));
    story.cluster.put(DOOR, "00later", "");
    boolean existed = story.await(client.get(leased)) instanceof KvReply.Found;
    story.openGateAfter(600);
    SortedMap<String, String> values = story.await(backup);
    require(!existed || values.containsKey(leased) || values.containsKey("00later"), Witnesses.LAW, "the backup has %s", values);
  }

  private static void askingNodeDies(BackupStory story) {
    Gate dead = new Gate(story.cluster.groups(DOOR));
    dead.hold(CUTS);
    story.cluster.backups(DOOR, dead).begin(OWNER);
    story.shards.expect(dead::isHolding, "the backup does not reach the gate");
    KvReply write = story.await(story.cluster.client(DOOR).put(MOVED + "x", new byte[1]));
    require(write instanceof KvReply.Written, "Holds end", "a write gets %s", write);
    story.shards.advance(200);
    expectNoHold(story);
  }

  private static void slowReader(BackupStory story) {
    Backup slow = Pages.valueOf(story.await(story.backups.begin(OWNER)));
    Answer<Backup> second = story.await(story.backups.begin(OTHER));
    require(second instanceof Answer.Conflict, "Contract", "a second backup gets %s", second);
    story.witnesses.count();
    SortedMap<String, String> values = Pages.valueOf(story.witnesses.read(slow, 0, () -> story.shards.advance(22_000)));
    require(!values.containsKey(Witnesses.FIRST), Witnesses.LAW, "the backup has a later write: %s", values);
    Pages.valueOf(story.await(story.backups.begin(OWNER)));
    Pages.valueOf(story.await(story.backups.begin(OWNER))); // The next attempt of the same owner replaces the first.
    story.shards.advance(61_000);
    expectNoHold(story);
  }

  private static void expectNoHold(BackupStory story) {
    Answer<?> next = story.witnesses.backUp(story.backups, OTHER);
    require(next instanceof Answer.Done, "Holds end", "the next backup gets %s", next);
  }

  /** Each replica has the view. But snapshots do not, so after a restart of all replicas the backup must fail. */
  private static void leadersChange(BackupStory story) {
    Backup backup = Pages.valueOf(story.await(story.backups.begin(OWNER)));
    Node leader = story.world.node(story.cluster.leader("g2").orElseThrow());
    leader.crash();
    story.witnesses.count();
    Pages.valueOf(story.witnesses.read(backup, 0, () -> { }));
    leader.start();

    Backup lost = Pages.valueOf(story.await(story.backups.begin(OWNER)));
    IntStream.range(0, 50).forEach(_ -> story.witnesses.count());
    story.shards.advance(1_000);
    Stream.of("n3", "n4", "n5").map(story.world::node).forEach(Node::crash);
    Stream.of("n3", "n4", "n5").map(story.world::node).forEach(Node::start);
    Answer<?> read = story.witnesses.read(lost, 0, () -> { });
    require(read instanceof Answer.Unavailable<?>(var detail, _) && detail.contains("snapshot"),
        "Contract", "the backup ends as %s", read);
    story.expectBackup(OWNER);
  }

  /** The node that reads the backup has restarted from a snapshot, so only the other replicas have the view. */
  private static void followerHasNoView(BackupStory story) {
    Node follower = story.world.node(story.cluster.leader("g2").orElseThrow().equals("n4") ? "n5" : "n4");
    Backups backups = story.cluster.backups(DOOR, request -> story.cluster.groups(follower.id()).send(request));
    Backup backup = Pages.valueOf(story.await(backups.begin(OWNER)));
    IntStream.range(0, 50).forEach(_ -> story.witnesses.count());
    story.shards.advance(1_000);
    follower.crash();
    follower.start();
    story.shards.advance(3_000);
    Pages.valueOf(story.witnesses.read(backup, 0, () -> { }));
  }

  private static void deadGroup(BackupStory story) {
    List<Node> majority = List.of(story.world.node("n4"), story.world.node("n5"));
    majority.forEach(Node::crash);
    Answer<Backup> refusal = story.await(story.backups.begin(OWNER));
    require(refusal instanceof Answer.Unavailable<Backup>(var detail, _) && detail.contains("g2"),
        "Contract", "the backup gets %s", refusal);
    require(story.sent.stream().noneMatch(HOLDS), "Contract", "a group was held");
    majority.forEach(Node::start);
    story.witnesses.count();
    story.expectBackup(OWNER);
  }
}
