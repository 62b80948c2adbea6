package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.membership.ClusterMembers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.FiniteDuration;

/** Real actor systems with a node's settings for Pekko Cluster. The test decides which of them are peers. */
@Tag("slow")
@Tag("cluster")
class ClusterMembersTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final List<Member> members = new ArrayList<>();

  private final class Member {
    private final ActorTestKit testKit;
    private volatile Set<String> peers = Set.of();
    private volatile Set<String> reachable = Set.of();

    Member(String id, int port) {
      Config settings = NodeSettings.from(ConfigFactory.parseMap(Map.of("flotilla.node.id", id, "flotilla.persistence.directory", "unused"))).config();
      testKit = ActorTestKit.create(NodeSettings.SYSTEM,
          ConfigFactory.parseMap(Map.of("pekko.remote.artery.canonical.port", port)).withFallback(settings));
      GroupClient noMeta = _ -> CompletableFuture.completedFuture(new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER));
      testKit.spawn(ClusterMembers.create(new ClusterMembers.Setup(() -> peers, new ClusterDirectory(ClusterView.EMPTY), noMeta,
          now -> reachable = now)));
      members.add(this);
    }

    int port() {
      return Cluster.get(testKit.system()).selfAddress().getPort().orElseThrow();
    }

    String address() {
      return "127.0.0.1:" + port();
    }

    /** Waits until exactly these members are reachable, and gossip has shown that they are up. */
    void awaitReachable(Member... expected) {
      List<String> addresses = Arrays.stream(expected).map(Member::address).toList();
      testKit.createTestProbe().awaitAssert(LIMIT, () -> {
        assertThat(reachable).containsExactlyInAnyOrderElementsOf(addresses);
        return assertThat(Cluster.get(testKit.system()).state().getMembers()).allMatch(member -> member.status().equals(MemberStatus.up()));
      });
    }

    void stop() {
      members.remove(this);
      testKit.shutdownTestKit();
    }
  }

  @AfterEach
  void stop() {
    List.copyOf(members).forEach(Member::stop);
  }

  @Test
  void theGossipOfReachabilityIsNeverScheduled() {
    Cluster cluster = Cluster.get(new Member("n1", 0).testKit.system());
    FiniteDuration interval = cluster.settings().UnreachableNodesReaperInterval();
    Scheduler scheduler = cluster.system().scheduler();

    assertThat(scheduler.scheduleOnce(interval, () -> { }, cluster.system().dispatcher()).isCancelled()).isTrue();
    assertThat(scheduler.scheduleWithFixedDelay(interval, interval, () -> { }, cluster.system().dispatcher()).isCancelled()).isTrue();
  }

  @Test
  void twoClustersMergeAndARestartedNodeRejoinsWhileAnotherIsDead() {
    Member n1 = new Member("n1", 0);
    Member n2 = new Member("n2", 0);
    Member n3 = new Member("n3", 0);
    Member n4 = new Member("n4", 0);
    n1.peers = Set.of(n2.address());
    n3.peers = Set.of(n4.address());
    n2.awaitReachable(n1, n2);
    n4.awaitReachable(n3, n4);

    n2.peers = Set.of(n3.address());
    members.forEach(member -> member.awaitReachable(n1, n2, n3, n4));

    int port = n3.port();
    n3.stop();
    n4.stop();
    n1.awaitReachable(n1, n2);
    Member restarted = new Member("n3", port);
    restarted.peers = Set.of(n1.address());
    members.forEach(member -> member.awaitReachable(n1, n2, restarted));
  }
}
