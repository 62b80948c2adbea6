package io.flotilla.cluster.membership;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.InternalClusterAction;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.pattern.Patterns;

/**
 * Merges the Pekko clusters of two nodes. Each node admits the other as a member, and gossip does the rest.
 *
 * <p>Pekko's own {@code join} works only once in the life of an actor system, so a merge would need a restart, which would
 * interrupt Raft. This class sends the messages of Pekko's join protocol itself. Their classes are internal to Pekko, and
 * used only here. {@code ClusterMembersTest} shows whether a new version of Pekko still accepts them.
 */
final class Handshake {
  private static final String DAEMON = "/system/cluster/core/daemon";
  /** Shorter than the start of a node, so the answer comes from the process that was found trustworthy. */
  private static final Duration LIMIT = Duration.ofSeconds(1);

  private final Cluster cluster;

  Handshake(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Asks the node at the address to admit this one, and returns that node as a member. Fails without an answer. There is
   * none while the other node still has to remove an earlier incarnation of this one.
   */
  CompletionStage<Member> ask(Address address) {
    return Patterns.ask(cluster.system().actorSelection(address + DAEMON), joinOf(cluster.selfMember()), LIMIT)
        .thenApply(InternalClusterAction.Welcome.class::cast).thenApply(welcome -> welcome.gossip().member(welcome.from()));
  }

  void admit(Member other) {
    cluster.system().actorSelection(DAEMON).tell(joinOf(other), cluster.system().deadLetters());
  }

  private static Object joinOf(Member member) {
    return new InternalClusterAction.Join(member.uniqueAddress(), member.roles(), member.appVersion());
  }
}
