package io.flotilla.scenarios.counter;

import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** The counter as a service. It uses only its {@link NodeContext}, so it runs on real and on simulated nodes. */
final class CounterService implements Service {
  static final String GROUP = "counter_1";

  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** What the service reports. The frontend turns it into a metric. */
  interface Events {
    void incremented();
  }

  private final NodeContext node;
  private final boolean isOn;
  private final Events events;

  CounterService(NodeContext node, boolean isOn, Events events) {
    this.node = node;
    this.isOn = isOn;
    this.events = events;
  }

  @Override
  public Map<String, MachineFactory> kinds() {
    return Map.of("counter", (_, _) -> new CounterMachine());
  }

  @Override
  public SortedSet<String> wantedGroups() {
    return new TreeSet<>(isOn ? Set.of(GROUP) : Set.of());
  }

  @Override
  public List<BackupPart> parts() {
    return node.directory().latest().members().containsKey(GROUP) ? List.of(new CounterPart(this)) : List.of();
  }

  /** Returns the new value, or empty if the outcome is unknown. Then the caller may repeat the call with the same id. */
  CompletionStage<Optional<Long>> increment(UUID id) {
    return send(Kind.COMMAND, CounterMachine.Command.CODEC.encode(new CounterMachine.Increment(id))).thenApply(answer -> {
      answer.ifPresent(_ -> events.incremented());
      return answer.map(CounterMachine.Reply.CODEC::decodeTrusted).flatMap(CounterMachine.Reply::value);
    });
  }

  /** A linearizable read. Empty if the group does not answer. */
  CompletionStage<Optional<Long>> read() {
    return state().thenApply(state -> state.map(CounterMachine.Count::value));
  }

  CompletionStage<Optional<CounterMachine.Count>> state() {
    return send(Kind.QUERY, new byte[0]).thenApply(answer -> answer.map(CounterMachine.Count.CODEC::decodeTrusted));
  }

  /** Its outcome shows in the state. */
  CompletionStage<?> restore(UUID backup, long value) {
    return send(Kind.COMMAND, CounterMachine.Command.CODEC.encode(new CounterMachine.Restore(backup, value)));
  }

  private CompletionStage<Optional<byte[]>> send(Kind kind, byte[] payload) {
    return node.groups().send(new GroupRequest(GROUP, kind, payload, LIMIT, true))
        .thenApply(reply -> reply instanceof GroupReply.Answered(var result) ? Optional.of(result) : Optional.empty());
  }
}
