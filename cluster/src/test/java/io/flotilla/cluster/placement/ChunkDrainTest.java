package io.flotilla.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node n4 has chunks, but no replica. */
class ChunkDrainTest {
  private static final long MIB = 1 << 20;
  private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));

  private final ModelCluster cluster = new ModelCluster(List.of("", "", "", "", ""), 1, 1);
  /** The last answer of the file store is repeated. */
  private final Deque<ChunkSurvey> answers = new ConcurrentLinkedDeque<>();
  private final PlacementAdmin admin = new PlacementAdmin(this::meta,
      () -> CompletableFuture.completedFuture(Optional.of(new Overview(cluster.survey(), new Plan(List.of())))),
      Optional.of(_ -> CompletableFuture.completedFuture(answers.size() > 1 ? answers.poll() : answers.peek())),
      new ClientTime(KIT.system(), RaftClock.system()));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      99 99 -  0 - | its chunks need 3 nodes with files, but the other active ones are only [n1, n2]
      99 99 4  0 - | the other active nodes lack 6 MiB of room
      7  7  7  0 7 | the other active nodes lack 2 MiB of room
      """)
  void aDrainThatCannotEndIsRefused(String rooms, String reason) {
    answers.add(withRooms(rooms));
    assertThat(join(admin.drain("n4", Duration.ZERO))).isInstanceOfSatisfying(AdminReply.Conflict.class,
        conflict -> assertThat(conflict.detail()).startsWith("n4 cannot be drained: " + reason));
    assertThat(label()).isEqualTo("active");
  }

  @Test
  void aNodeWithChunksIsNeitherDrainedNorRemoved() {
    answers.add(withRooms("10 10 10 0 -"));
    assertThat(join(admin.drain("n4", Duration.ZERO))).isEqualTo(new AdminReply.InProgress("n4 has 3 chunks of files left", "nodes/n4"));
    assertThat(join(admin.remove("n4"))).isInstanceOf(AdminReply.Conflict.class);
    assertThat(label()).isEqualTo("draining");
  }

  @Test
  void noNodeIsDrainedWhileTheFileStoreDoesNotAnswer() {
    answers.add(ChunkSurvey.UNKNOWN);
    assertThat(join(admin.drain("n4", Duration.ZERO))).isInstanceOf(AdminReply.InProgress.class);
    assertThat(join(admin.remove("n4"))).isInstanceOf(AdminReply.Conflict.class);
    assertThat(label()).isEqualTo("draining");
  }

  @Test
  void aDrainWaitsForTheLastChunk() {
    ChunkSurvey before = withRooms("8 8 8 0 8");
    answers.addAll(List.of(before, before, new ChunkSurvey(true, 3, Map.of("n4", new ChunkSurvey.Share(0, 0, 0)))));
    assertThat(join(admin.drain("n4", Duration.ofMinutes(5)))).isEqualTo(new AdminReply.Done());
    assertThat(label()).isEqualTo("drained");
    assertThat(join(admin.remove("n4"))).isEqualTo(new AdminReply.Done());
  }

  @Test
  void aSilentNodeWithoutReplicasIsMarkedAsLost() {
    assertThat(cluster.registry.groupsOn("n4")).isEmpty();
    cluster.silences.put("n4", cluster.survey().settings().repairAfter());
    assertThat(Plan.of(cluster.survey()).commands()).contains(new RegistryCommand.SetNodeState("n4", NodeState.LOST));
  }

  /** Each node has 30 MiB of chunks, and this many MiB of room. A dash is a node without files. */
  private static ChunkSurvey withRooms(String text) {
    String[] rooms = text.split(" +", -1);
    return new ChunkSurvey(true, 3, IntStream.range(0, rooms.length).filter(i -> !rooms[i].equals("-")).boxed()
        .collect(Collectors.toMap(i -> "n" + (i + 1), i -> new ChunkSurvey.Share(3, 30 * MIB, Long.parseLong(rooms[i]) * MIB))));
  }

  private String label() {
    return cluster.survey().labelOf(cluster.registry.nodes().get("n4"), true, answers.peek());
  }

  private CompletionStage<GroupReply> meta(GroupRequest request) {
    if (request.kind() == GroupRequest.Kind.QUERY || request.kind() == GroupRequest.Kind.LONG_QUERY) {
      return CompletableFuture.completedFuture(new GroupReply.Answered(Registry.CODEC.encode(cluster.registry)));
    }
    var outcome = cluster.registry.apply(RegistryCommand.CODEC.decodeTrusted(request.payload()));
    cluster.registry = outcome.next();
    return CompletableFuture.completedFuture(new GroupReply.Answered(RegistryReply.CODEC.encode(outcome.reply())));
  }

  private static AdminReply join(CompletionStage<AdminReply> reply) {
    return reply.toCompletableFuture().join();
  }
}
