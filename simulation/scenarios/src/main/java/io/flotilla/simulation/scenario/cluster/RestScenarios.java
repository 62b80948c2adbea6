package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.codec.Level;
import io.flotilla.kv.KvReply;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.Node;
import java.util.List;
import java.util.function.Consumer;

/** Idle groups send no heartbeats. They must notice failures as soon as other groups do, and nothing else may disturb them. */
public final class RestScenarios {
  private static final int GROUPS = 12;

  private RestScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        of("ID1", "IdleGroupsRest", RestScenarios::rest),
        of("ID2", "RestingLeadersAreCutOff", RestScenarios::cutOff),
        of("ID3", "FollowerOfRestingLeaderReturns", RestScenarios::followerReturns),
        of("ID4", "FollowerOfRestingLeaderIsFull", RestScenarios::followerIsFull));
  }

  private static Scenario of(String id, String title, Consumer<ShardStory> play) {
    return new Scenario(id, title, world -> {
      ShardStory story = ShardStory.onSharedNodes(world, GROUPS, 1);
      story.advance(3000);
      play.accept(story);
      story.readAndAppend();
      story.end();
    });
  }

  /** Heartbeats would take 80 messages a second for each group. */
  private static void rest(ShardStory story) {
    story.expect(() -> story.cluster().registry().groups().keySet().stream().allMatch(id -> story.cluster().levels().of(id) == Level.HIGHEST),
        "the cluster is not raised");
    story.advance(1000);
    List<ClusterAdmin.GroupView> before = groups(story, "n1");
    long messages = story.world().network().messages();
    story.advance(5000);
    long perSecond = (story.world().network().messages() - messages) / 5;
    require(perSecond < 40 * GROUPS, "Rest", "the idle cluster sends %d messages a second", perSecond);
    require(groups(story, "n1").equals(before), "Rest", "an idle group has changed");
  }

  private static void cutOff(ShardStory story) {
    String leader = story.cluster().leader("g1").orElseThrow();
    story.world().network().disconnect(story.world().node(leader));
    story.advance(2000);
    story.cluster().registry().groups().keySet().forEach(group ->
        require(story.cluster().leader(group).filter(node -> !node.equals(leader)).isPresent(), "Progress", "%s has no new leader", group));
    require(groups(story, leader).stream().allMatch(group -> group.leader().isEmpty()), "Rest", "%s still leads without a majority", leader);
    story.world().network().reconnect(story.world().node(leader));
  }

  /** First the follower does not hear the leader for a while, and campaigns. Then it misses a write without noticing. */
  private static void followerReturns(ShardStory story) {
    Node leader = story.world().node(story.cluster().leader("g1").orElseThrow());
    Node follower = story.world().node(leader.id().equals("n1") ? "n2" : "n1");
    long term = groups(story, "n1").getFirst().term();
    story.world().network().cut(leader, follower);
    story.world().network().cut(follower, leader);
    story.advance(2000);
    story.world().network().heal();
    story.advance(1000);
    story.world().network().cut(leader, follower);
    story.newClient().call(story.key(0), new Call.Put("missed"));
    story.advance(230);
    story.world().network().heal();
    story.advance(2000);
    ClusterAdmin.GroupView group = groups(story, "n1").getFirst();
    require(group.term() == term, "Rest", "a healthy leader was deposed: %s", group);
    require(group.replicas().stream().map(ClusterAdmin.ReplicaView::lastApplied).distinct().count() == 1, "Progress", "a replica stays behind: %s", group);
  }

  /** The follower's disk is freed several times. In the end, the follower dies while it is full. */
  private static void followerIsFull(ShardStory story) {
    Node follower = story.world().node(story.cluster().leader("g1").orElseThrow().equals("n1") ? "n2" : "n1");
    for (int round = 0; round < 5; round++) {
      fill(story, follower);
      follower.disk().become(DiskConditions.FAST);
      expectWriteAfterRest(story);
    }
    fill(story, follower);
    follower.crash();
    expectWriteAfterRest(story);
  }

  private static void fill(ShardStory story, Node node) {
    node.disk().become(DiskConditions.FAST.with(DiskConditions.Space.LITTLE));
    story.advance(500 + story.world().random().nextInt(500));
  }

  private static void expectWriteAfterRest(ShardStory story) {
    story.advance(2000);
    KvReply reply = story.world().kernel().await(story.cluster().client("n4").put("first", new byte[1]));
    require(reply instanceof KvReply.Written, "Full disks", "a majority has room, but a write gets %s", reply);
  }

  private static List<ClusterAdmin.GroupView> groups(ShardStory story, String node) {
    return story.world().kernel().await(story.cluster().admin(node).groups());
  }
}
