package io.flotilla.cluster.registry;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads and changes the registry from any node. All registry commands are safe to retry. Thread-safe. */
public final class RegistryClient {
  private static final byte[] ANY_REGISTRY = new byte[0];

  private final GroupClient groups;

  public RegistryClient(GroupClient groups) {
    this.groups = groups;
  }

  /** Reads the registry, including every change acknowledged so far. Empty if no leader replied in time. */
  public CompletionStage<Optional<Registry>> read(Duration limit) {
    return send(Kind.QUERY, ANY_REGISTRY, limit).thenApply(reply -> result(reply, Registry.CODEC));
  }

  /** Reads the registry of any replica, which may be outdated. Empty if none replied in time. */
  public CompletionStage<Optional<Registry>> readStale(Duration limit) {
    return send(Kind.STALE_QUERY, ANY_REGISTRY, limit).thenApply(reply -> result(reply, Registry.CODEC));
  }

  /** Waits for a registry with a higher number than this one. Empty if there is none within the limit, or no leader replied. */
  public CompletionStage<Optional<Registry>> readNewerThan(long number, Duration limit) {
    return send(Kind.LONG_QUERY, RegistryStateMachine.newerThan(number), limit).thenApply(reply -> result(reply, Registry.CODEC));
  }

  /** The same, but only the difference to the known registry travels. That must be one of this very cluster. */
  public CompletionStage<Optional<Registry>> readChangeOf(Registry known, Duration limit) {
    return send(Kind.BACKGROUND_QUERY, RegistryStateMachine.changeAfter(known.number()), limit).thenApply(reply ->
        reply instanceof GroupReply.Answered(var result) && result[0] == RegistryChange.TAG
            ? Optional.of(decode(RegistryChange.CODEC, Arrays.copyOfRange(result, 1, result.length)).applyTo(known))
            : result(reply, Registry.CODEC));
  }

  /** Executes a command. Empty if the outcome was not known in time. Then the command may have been applied, or may still be applied later. */
  public CompletionStage<Optional<RegistryReply>> execute(RegistryInput command, Duration limit) {
    // A full group must accept these commands as well, because moving replicas to other nodes frees space. The registry itself is small.
    return send(Kind.RECLAIMING_COMMAND, RegistryInput.CODEC.encode(command), limit).thenApply(reply -> reply instanceof GroupReply.NotApplied
        ? Optional.of(new RegistryReply.NotApplied()) : result(reply, RegistryReply.CODEC));
  }

  private CompletionStage<GroupReply> send(Kind kind, byte[] payload, Duration limit) {
    return groups.send(new GroupRequest(Registry.META, kind, payload, limit, true));
  }

  private static <T> Optional<T> result(GroupReply reply, RecordCodec<T> codec) {
    return switch (reply) {
      case GroupReply.Answered(var result) -> Optional.of(decode(codec, result));
      case GroupReply.NotApplied _, GroupReply.OutcomeUnknown _ -> Optional.empty();
      case GroupReply.TooLarge _, GroupReply.Failed _ -> throw new IllegalStateException("unexpected reply from the registry: " + reply);
    };
  }

  private static <T> T decode(RecordCodec<T> codec, byte[] bytes) {
    try {
      return codec.decode(bytes);
    } catch (MalformedException e) {
      throw new UncheckedIOException(e);
    }
  }
}
