package io.flotilla.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.Level;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.machine.LevelProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The scenarios UP9, UP10 and CL6 show how long the guard waits, and that it forgets a group. */
class LevelGuardTest {
  private static final GroupReply AT_FLOOR = new GroupReply.Answered(new byte[] {LevelProtocol.query()[0], Level.FLOOR});
  private static final GroupReply NO_LEADER = new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER);

  private record Sent(GroupRequest request, CompletableFuture<GroupReply> reply) {}

  private final List<Sent> sent = new ArrayList<>();
  private final ClusterView view = new ClusterView(1, new TreeMap<>(Map.of("g1", new TreeSet<>(Set.of("n1")))), new TreeMap<>(), ShardMap.FIRST);
  private final LevelGuard guard = new LevelGuard(request -> {
    sent.add(new Sent(request, new CompletableFuture<>()));
    return sent.getLast().reply;
  }, new ClusterDirectory(view), new ClientTime(null, RaftClock.system()), Level.FLOOR);

  @Test
  void theFirstAnswerReleasesAllRequestsInTheirOrder() {
    var _ = send("g1", Kind.COMMAND, 1);
    var _ = send("g1", Kind.COMMAND, 2);
    sent.getLast().reply.complete(AT_FLOOR);
    var _ = send("g1", Kind.COMMAND, 3);

    assertThat(firstBytes()).containsExactly(-128, -128, 1, 2, 3);
  }

  @Test
  void aRequestThatWasSentIsNeverReportedAsNotApplied() {
    CompletionStage<GroupReply> first = send("g1", Kind.COMMAND, 1);
    var _ = send("g1", Kind.COMMAND, 2);
    sent.get(1).reply.complete(AT_FLOOR);
    sent.get(0).reply.complete(NO_LEADER);
    sent.get(2).reply.complete(new GroupReply.OutcomeUnknown());

    assertThat(first).isCompletedWithValue(new GroupReply.OutcomeUnknown());
  }

  @Test
  void aRefusedRequestIsNeverSent() {
    CompletionStage<GroupReply> first = send("g1", Kind.COMMAND, 1);
    sent.getFirst().reply.complete(NO_LEADER);
    var _ = send("g1", Kind.COMMAND, 2);
    sent.getLast().reply.complete(AT_FLOOR);

    assertThat(first).isCompletedWithValue(NO_LEADER);
    assertThat(firstBytes()).containsExactly(-128, -128, 2);
  }

  @Test
  void aStaleQueryIsNotHeld() {
    var _ = send("g1", Kind.STALE_QUERY, 1);

    assertThat(firstBytes()).containsExactly(1);
  }

  @Test
  void onlyTheRegistryAndTheAccessListOfMetaPass() {
    for (int first : List.of(5, (int) MetaSection.ACCESS.tag(), (int) MetaSection.JOBS.tag())) {
      var _ = send(Registry.META, Kind.COMMAND, first);
    }

    assertThat(firstBytes()).containsExactly(5, (int) MetaSection.ACCESS.tag(), -128);
  }

  private CompletionStage<GroupReply> send(String groupId, Kind kind, int firstByte) {
    return guard.send(new GroupRequest(groupId, kind, new byte[] {(byte) firstByte}, Duration.ofHours(1), false));
  }

  private List<Integer> firstBytes() {
    return sent.stream().map(each -> (int) each.request.payload()[0]).toList();
  }
}
