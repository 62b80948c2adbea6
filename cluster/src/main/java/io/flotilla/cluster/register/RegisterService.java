package io.flotilla.cluster.register;

import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.planner.DrainCheck;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.raft.machine.StateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The registers on a node: its proposer, and unless it is a witness, its acceptor and its sweeper. */
public final class RegisterService implements Service {
  private final Acceptors acceptors;
  private final ProposerClient client;

  public RegisterService(NodeContext node, Duration requestLimit, RegisterEvents events) {
    this(node, requestLimit, events, RegisterLimits.STANDARD);
  }

  public RegisterService(NodeContext node, Duration requestLimit, RegisterEvents events, RegisterLimits limits) {
    acceptors = new Acceptors(node.time(), node.directory(), node.actors(), node.groups());
    client = new ProposerClient(acceptors,
        node.spawnOnLoops(ProposerActor.create(acceptors, node.newRandom(), events), "register-proposer"), requestLimit);
    if (!node.isWitness()) {
      node.spawnOnLoops(AcceptorActor.create(node, limits, events), AcceptorProtocol.NAME);
      new Sweeper(node, onStuck -> new Sweep(acceptors, client, limits, onStuck), events).start();
    }
  }

  /** The name of the acceptor's journal and snapshots in the node's database. */
  public static String persistenceIdOf(String node) {
    return "registers|" + node;
  }

  public RegisterClient client() {
    return client;
  }

  @Override
  public Map<Byte, Supplier<StateMachine>> sections() {
    return Map.of(MetaSection.EPOCH.tag(), EpochMachine::new);
  }

  @Override
  public List<BackupPart> parts() {
    return List.of(new RegisterPart(client, client::execute));
  }

  @Override
  public Optional<DrainCheck> drainCheck() {
    return Optional.of(this::remainders);
  }

  private CompletionStage<Map<String, String>> remainders(List<String> nodes) {
    return acceptors.meta().read().thenApply(epoch -> nodes.stream()
        .filter(node -> epoch.isEmpty() || epoch.get().nodes().contains(node))
        .collect(Collectors.toMap(node -> node, node -> epoch.isPresent() ? node + " still stores registers"
            : "the group meta does not respond, so %s may still store registers".formatted(node))));
  }
}
