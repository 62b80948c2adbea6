package io.flotilla.scenarios.counter;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.raft.machine.RecordStateMachine;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The replicated state. A command can arrive twice, so each has an id, and the machine remembers the latest ones. */
final class CounterMachine extends RecordStateMachine<CounterMachine.Count, CounterMachine.Command, CounterMachine.Reply> {
  private static final int REMEMBERED = 1_000;
  private static final int BYTES_PER_ID = 40;

  record Count(long value, List<UUID> latestIds) {
    static final RecordCodec<Count> CODEC = RecordCodec.of(Count.class);

    boolean isRestorable(UUID backup) {
      return value == 0 || latestIds.contains(backup);
    }
  }

  /** An encoded case of a sealed interface begins with its name, and so never with the byte that the levels reserve. */
  sealed interface Command {
    RecordCodec<Command> CODEC = RecordCodec.of(Command.class);
  }

  record Increment(UUID id) implements Command {}

  /** Sets a counter that was never incremented. The id is that of the backup. */
  record Restore(UUID id, long value) implements Command {}

  /** The value after the command. Empty if the command was malformed or refused. */
  record Reply(Optional<Long> value) {
    static final RecordCodec<Reply> CODEC = RecordCodec.of(Reply.class);
  }

  CounterMachine() {
    super(new Count(0, List.of()), Count.CODEC, Command.CODEC, Reply.CODEC);
  }

  @Override
  protected Outcome<Count, Reply> apply(Count count, Command command) {
    return switch (command) {
      case Increment(UUID id) -> change(count, id, count.value() + 1);
      case Restore(UUID id, long value) ->
          count.isRestorable(id) ? change(count, id, value) : new Outcome<>(count, new Reply(Optional.empty()));
    };
  }

  private static Outcome<Count, Reply> change(Count count, UUID id, long value) {
    Count next = count.latestIds().contains(id) ? count
        : new Count(value, Stream.concat(Stream.of(id), count.latestIds().stream()).limit(REMEMBERED).toList());
    return new Outcome<>(next, new Reply(Optional.of(next.value())));
  }

  @Override
  protected Reply refuse(MalformedException malformed) {
    return new Reply(Optional.empty());
  }

  @Override
  protected long sizeBytes(Count count) {
    return (long) BYTES_PER_ID * count.latestIds().size();
  }
}
