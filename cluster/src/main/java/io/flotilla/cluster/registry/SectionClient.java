package io.flotilla.cluster.registry;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.raft.machine.SectionedStateMachine;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Sends requests to one section of {@code meta}. A result is empty if the group has not answered in time. Thread-safe. */
public record SectionClient(GroupClient groups, MetaSection section, Duration limit) {
  public <T> CompletionStage<Optional<T>> read(Function<byte[], T> decode) {
    return send(GroupRequest.Kind.QUERY, new byte[0], decode);
  }

  /** A command may have been applied although the result is empty. */
  public <T> CompletionStage<Optional<T>> send(GroupRequest.Kind kind, byte[] payload, Function<byte[], T> decode) {
    return groups.send(new GroupRequest(Registry.META, kind, SectionedStateMachine.tagged(section.tag(), payload), limit, true))
        .thenApply(reply -> reply instanceof GroupReply.Answered(var result) ? Optional.of(decode.apply(result)) : Optional.empty());
  }
}
