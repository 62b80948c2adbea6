package io.flotilla.simulation.scenario.backup;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.backup.RestoreStory.LAW;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Restores;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Directed scenarios of restores. */
public final class RestoreScenarios {
  private RestoreScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        of("BK20", "RestoreContinuesAfterACrash", RestoreScenarios::crashWhileLoading),
        of("BK21", "LateCommandsOfARestore", RestoreScenarios::lateCommands),
        of("BK22", "ClientWritesBeforeTheClosing", RestoreScenarios::clientWrites),
        of("BK23", "RestoreStopsWhileOpening", RestoreScenarios::crashWhileOpening),
        of("BK24", "RestoredLeasesKeepTheirTime", RestoreScenarios::leases),
        of("BK25", "TwoRestoresAtOnce", RestoreScenarios::twoRestores));
  }

  private static Scenario of(String id, String title, Consumer<RestoreStory> play) {
    return new Scenario(id, title, world -> play.accept(new RestoreStory(world)));
  }

  private static void crashWhileLoading(RestoreStory story) {
    int half = story.keys.size() / 2;
    long id = story.load(story.restores, half);
    long groups = story.shards.shards().shards().stream().map(Shard::group).distinct().count();
    require(groups == RestoreStory.GROUPS, "Contract", "the keys are not spread: %s", story.shards.shards());
    Answer<Long> early = story.await(story.restores.finish(id, story.keys.size()));
    require(early instanceof Answer.Conflict, LAW, "the restore ends with half of the keys: %s", early);
    require(!story.checkReads(), LAW, "a closed cluster answers a read");
    story.shards.moveAll("g1");
    story.shards.advance(500);
    story.shards.expect(() -> !story.shards.isMoving(), "moves are not cancelled");
    require(story.shards.shards().countOf("g1") == 1, LAW, "a shard has moved between closed groups");

    List<Node> replicas = Stream.of("n1", "n2", "n3").map(story.world::node).toList();
    replicas.forEach(Node::crash);
    replicas.forEach(Node::start);
    Restores.Begun again = Pages.valueOf(story.begin(story.restores));
    require(again.equals(new Restores.Begun(id, half)), "Contract", "the restore continues as %s", again);
    story.complete(story.restores);
    story.expectAllKeys();
  }

  private static void lateCommands(RestoreStory story) {
    long revision = story.complete(story.restores);
    List<String> all = story.keys.stream().map(saved -> saved.key().toString()).toList();
    KvReply written = story.await(story.client().put(all.getFirst(), new byte[3]));
    require(written instanceof KvReply.Written reply && reply.revision() > revision, "Revisions", "a write gets %s", written);
    story.repeat(RestoreCommand.LoadKeys.class);
    KvReply read = story.await(story.client().get(all.getFirst()));
    require(read instanceof KvReply.Found found && found.value().length == 3, "Late commands", "the write is lost: %s", read);
    all.forEach(key -> story.await(story.client().execute(new KvRequest.Delete(Key.of(key), KvRequest.Condition.ALWAYS))));
    story.repeat(RestoreCommand.CloseForRestore.class);
    require(story.checkReads(), "Late commands", "a group is closed again");
  }

  /** The groups that are already closed must open again, and the client's key must stay. */
  private static void clientWrites(RestoreStory story) {
    story.gate.hold(Gate.commands(RestoreCommand.CloseForRestore.class).and(request -> request.groupId().equals("g3")));
    CompletableFuture<Answer<Restores.Begun>> begun = new CompletableFuture<>();
    story.shards.go(() -> begun.complete(story.begin(story.restores)));
    story.shards.expect(story.gate::isHolding, "the restore does not reach the gate");
    story.cluster.put(RestoreStory.DOOR, "z", "of a client");
    story.gate.open();
    require(story.await(begun) instanceof Answer.Conflict, LAW, "the restore mixes its keys with those of a client");
    require(story.checkReads(), "Progress", "a group stays closed");
    require(story.await(story.client().get("z")) instanceof KvReply.Found, "Acknowledged writes", "the client's key is lost");
  }

  /** Each closes a part of the groups. The earlier one must give way, and its late commands must do no harm. */
  private static void twoRestores(RestoreStory story) {
    Predicate<GroupRequest> closes = Gate.commands(RestoreCommand.CloseForRestore.class);
    story.gate.hold(closes);
    story.shards.go(() -> story.begin(story.restores));
    story.shards.expect(story.gate::isHolding, "the first restore does not reach the gate");
    Gate second = new Gate(story.cluster.groups(RestoreStory.DOOR));
    second.hold(closes.and(request -> !request.groupId().equals("g2")));
    story.shards.go(() -> story.begin(story.cluster.restores(RestoreStory.DOOR, second)));
    story.shards.expect(second::isHolding, "the second restore does not reach the gate");
    story.shards.advance(50);
    story.gate.open();
    story.shards.advance(story.world.random().nextInt(500));
    second.open();
    story.shards.end();
    story.load(story.restores, 1);
    story.repeat(RestoreCommand.class);
    story.complete(story.restores);
    story.expectAllKeys();
  }

  private static void crashWhileOpening(RestoreStory story) {
    long id = story.load(story.restores, story.keys.size());
    story.gate.hold(Gate.commands(RestoreCommand.OpenAfterRestore.class).and(request -> request.groupId().equals("g2")));
    story.restores.finish(id, story.keys.size());
    story.shards.expect(story.gate::isHolding, "the restore does not reach the gate");
    story.shards.advance(100);
    require(story.complete(story.ungated()) == id, "Contract", "another restore has begun");
    story.expectAllKeys();
  }

  /** The time of a lease does not run while the cluster is closed, and its former holder cannot renew it. */
  private static void leases(RestoreStory story) {
    int leftMillis = (int) RestoreStory.LEASE.left().toMillis();
    story.load(story.restores, story.keys.size());
    story.shards.advance(leftMillis + 1_000);
    story.complete(story.restores);
    LeaseId former = new LeaseId(RestoreStory.LEASED, RestoreStory.LEASE.number(), RestoreStory.LEASE.owner());
    KvReply renewal = story.await(story.client().execute(new KvRequest.KeepAlive(List.of(former))));
    require(renewal.equals(new KvReply.Renewed(List.of(Optional.empty()))), "Lease time", "the former holder gets %s", renewal);
    story.shards.advance(leftMillis - 1_000);
    require(hasLeasedKey(story), "Lease time", "the lease has ended early");
    story.shards.advance(2_000);
    require(!hasLeasedKey(story), "Lease time", "the lease has not ended");
  }

  private static boolean hasLeasedKey(RestoreStory story) {
    return story.await(story.client().get(RestoreStory.LEASED.toString())) instanceof KvReply.Found;
  }
}
