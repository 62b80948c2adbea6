package io.flotilla.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Asks the actors of nodes, including this one. It needs no leader, and no result completes exceptionally. Thread-safe.
 *
 * @param level that of this node's folder. All nodes know the questions up to it
 */
public record NodeQuestions(ActorSystem<?> system, Contact self, ClusterDirectory directory, NodeActors actors, IntSupplier level) {
  /**
   * An actor that runs on each node, and answers the question {@code Q} with {@code A}.
   *
   * @param level from which other nodes may be asked
   * @param isOwnLocal whether this process answers for its node's id, and does so at any level
   */
  @SuppressWarnings("UnusedTypeParameter") // They let the compiler check each question.
  public record Target<Q, A>(String actor, int level, boolean isOwnLocal, Duration limit) {
    /** Even this node's id means the process at its address in the view, because this one may be a second process with that id. */
    public static <Q, A> Target<Q, A> always(String actor, Duration limit) {
      return new Target<>(actor, 0, false, limit);
    }

    public static <Q, A> Target<Q, A> since(int level, String actor, Duration limit) {
      return new Target<>(actor, level, true, limit);
    }
  }

  public <Q, A> CompletionStage<NodeAnswer<A>> ask(String node, Target<Q, A> target, Function<ActorRef<A>, Q> question) {
    boolean isLocal = target.isOwnLocal && node.equals(self.id());
    if (!isLocal && level.getAsInt() < target.level) {
      return completedFuture(new NodeAnswer.TooOld<>());
    }
    Optional<String> address = isLocal ? Optional.of(self.address()) : directory.latest().addressOf(node);
    return send(address.map(there -> actors.service(there, target.actor)), question, target.limit)
        .thenApply(answer -> answer.isPresent() ? new NodeAnswer.Answered<>(answer.get()) : new NodeAnswer.Silent<>());
  }

  public <Q, A> CompletionStage<SortedMap<String, NodeAnswer<A>>> askAll(Target<Q, A> target, Function<ActorRef<A>, Q> question) {
    return Asks.gatherById(allNodes(), node -> ask(node, target, question));
  }

  public SortedSet<String> allNodes() {
    SortedSet<String> nodes = new TreeSet<>(directory.latest().addresses().keySet());
    nodes.add(self.id());
    return nodes;
  }

  /** Empty if the node's replica of the group does not answer in time. */
  public <A> CompletionStage<Optional<A>> askReplica(String node, String groupId, Function<ActorRef<A>, RaftPeer.Command> question,
      Duration limit) {
    return send(directory.latest().addressOf(node).map(address -> actors.replica(address, groupId)), question, limit);
  }

  public CompletionStage<Optional<ReplicaStatus>> statusOf(String node, String groupId, Duration limit) {
    return askReplica(node, groupId, RaftPeer.GetStatus::new, limit);
  }

  private <Q, A> CompletionStage<Optional<A>> send(Optional<ActorRef<Q>> actor, Function<ActorRef<A>, Q> question, Duration limit) {
    return actor.isEmpty() ? completedFuture(Optional.empty()) : Asks.maybeAsk(system, actor.get(), question, limit);
  }
}
