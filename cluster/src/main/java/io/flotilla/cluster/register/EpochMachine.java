package io.flotilla.cluster.register;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.raft.machine.RecordStateMachine;

/** The registers' epoch as a section of {@code meta}. Each reply is the epoch after the command. */
@Since(2)
public final class EpochMachine extends RecordStateMachine<RegisterEpoch, EpochMachine.Command, RegisterEpoch> {
  private static final long NODE_BYTES = 256;

  public sealed interface Command {
    RecordCodec<Command> CODEC = RecordCodec.of(Command.class);
  }

  /** Changes nothing unless {@code next} directly follows the present epoch. So it may be repeated or late. */
  @Since(2)
  public record Advance(RegisterEpoch next) implements Command {}

  public EpochMachine() {
    super(RegisterEpoch.NONE, RegisterEpoch.CODEC, Command.CODEC, RegisterEpoch.CODEC);
  }

  @Override
  protected RecordStateMachine.Outcome<RegisterEpoch, RegisterEpoch> apply(RegisterEpoch current, Command command) {
    RegisterEpoch after = switch (command) {
      case Advance(var next) -> next.number() == current.number() + 1 ? next : current;
    };
    return new RecordStateMachine.Outcome<>(after, after);
  }

  @Override
  protected RegisterEpoch refuse(MalformedException malformed) {
    return RegisterEpoch.NONE;
  }

  @Override
  protected long sizeBytes(RegisterEpoch current) {
    return NODE_BYTES * current.nodes().size();
  }
}
