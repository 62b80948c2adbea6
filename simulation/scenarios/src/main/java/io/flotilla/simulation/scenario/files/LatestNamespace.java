package io.flotilla.simulation.scenario.files;

import io.flotilla.cluster.machines.SessionMachine;
import io.flotilla.codec.Level;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceMachine;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Proposal;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.cluster.MachineSnapshots;
import io.flotilla.simulation.cluster.MeterLaw;
import io.flotilla.simulation.world.World;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A further copy of the namespace, which applies each command as soon as the first replica does. The laws read it without messages.
 * It is often restored from its own snapshot, and each replica must stay equal to it.
 */
final class LatestNamespace {
  private static final String EQUAL_NAMESPACES = "Equal namespaces";
  private static final int RESTORED_EVERY = 8;

  /** {@code wallMillis} is by the sender's clock. */
  record Applied(long index, long wallMillis, NamespaceCommand command, NamespaceReply reply) {}

  /** The alarm and the summary come from indexes, which a restore must rebuild. */
  private record Answers(Optional<Long> alarmMillis, List<NamespaceReply> replies) {}

  /** A replica on disk has another snapshot and another size. */
  private record State(int checksum, long sizeBytes, Answers answers) {
    boolean isThatOf(StateMachine machine) {
      return machine.spilling().orElseThrow().usage().isOnDisk()
          ? answers.equals(answersOf(machine))
          : equals(stateOf(machine));
    }
  }

  private final World world;
  private final Consumer<Applied> onApplied;
  private final NamespaceMachine namespace = new NamespaceMachine();
  private final Map<Long, byte[]> replies = new HashMap<>();
  private final Map<Long, State> states = new HashMap<>();

  LatestNamespace(World world, Consumer<Applied> onApplied) {
    this.world = world;
    this.onApplied = onApplied;
    namespace.useLevel(Level.HIGHEST);
  }

  StateMachine newReplica() {
    NamespaceMachine replica = new NamespaceMachine();
    return new SessionMachine(NamespaceClient.KIND, new ForwardingMachine(MeterLaw.around(world, replica, replica::meters)) {
      @Override
      public byte[] apply(long index, long timeMillis, byte[] command) {
        try {
          byte[] reply = super.apply(index, timeMillis, command);
          byte[] expected = replies.computeIfAbsent(index, _ -> follow(index, timeMillis, command));
          boolean isEqual = Arrays.equals(reply, expected)
              && (!states.containsKey(index) || states.get(index).isThatOf(this));
          world.check(isEqual, EQUAL_NAMESPACES, "at index %d, a replica differs from a restored namespace", index);
          return reply;
        } catch (RuntimeException bug) { // The sessions would turn it into a reply.
          world.fail(bug);
          throw bug;
        }
      }
    });
  }

  private byte[] follow(long index, long timeMillis, byte[] proposal) {
    byte[] replyBytes = namespace.apply(index, timeMillis, proposal);
    Proposal decoded = Proposal.CODEC.decodeTrusted(proposal);
    NamespaceCommand command = decoded.command();
    NamespaceReply reply = NamespaceReply.CODEC.decodeTrusted(replyBytes);
    if (command instanceof NamespaceCommand.ChangeMeters) { // Its text would have the addresses of arrays.
      return replyBytes;
    }
    world.line("the namespace applies %s: %s", command, reply);
    onApplied.accept(new Applied(index, decoded.wallMillis(), command, reply));
    if (index % RESTORED_EVERY == 0) {
      MachineSnapshots.copy(namespace, namespace);
      states.put(index, stateOf(namespace));
    }
    return replyBytes;
  }

  private static State stateOf(StateMachine machine) {
    return new State(Arrays.hashCode(MachineSnapshots.of(machine)), machine.sizeBytes(), answersOf(machine));
  }

  private static Answers answersOf(StateMachine machine) {
    return new Answers(machine.alarm().map(StateMachine.Alarm::timeMillis),
        List.of(ask(machine, new NamespaceQuery.Summarize()),
            ask(machine, new NamespaceQuery.ListVersions(Call.ALL, Optional.empty()))));
  }

  NamespaceReply ask(NamespaceQuery query) {
    return ask(namespace, query);
  }

  List<Chunk> chunks() {
    return ((NamespaceReply.ChunkPage) ask(namespace, new NamespaceQuery.ListChunks(0))).chunks();
  }

  List<Piece> livePieces(long chunk) {
    return ((NamespaceReply.PiecePage) ask(namespace, new NamespaceQuery.ListPieces(chunk, 0))).pieces();
  }

  List<NamespaceReply.ListedObject> objects() {
    return ((NamespaceReply.ObjectPage) ask(namespace, new NamespaceQuery.ListObjects(Call.ALL))).objects();
  }

  boolean isCopying(long snapshot) {
    return ask(namespace, new NamespaceQuery.GetSnapshot(snapshot)) instanceof NamespaceReply.SnapshotState(_, var objects) && objects.isEmpty();
  }

  /** Empty if there is no such object. */
  List<Piece> piecesOf(String key) {
    return ask(namespace, new NamespaceQuery.GetObject(Call.nameOf(key))) instanceof NamespaceReply.Found found ? found.object().pieces() : List.of();
  }

  private static NamespaceReply ask(StateMachine machine, NamespaceQuery query) {
    return NamespaceReply.CODEC.decodeTrusted(machine.query(NamespaceQuery.CODEC.encode(query)).orElseThrow());
  }
}
