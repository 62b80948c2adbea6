package io.flotilla.cluster.machines;

import io.flotilla.cluster.machines.MachineCommand.Alarmed;
import io.flotilla.cluster.machines.MachineCommand.ForgetSessions;
import io.flotilla.cluster.machines.MachineCommand.Guarded;
import io.flotilla.cluster.machines.MachineCommand.RaiseVersion;
import io.flotilla.cluster.machines.MachineCommand.Stamped;
import io.flotilla.cluster.machines.MachineCommand.Versioned;
import io.flotilla.codec.MalformedException;
import io.flotilla.raft.machine.CommandCheck;
import java.util.Optional;

/**
 * Decides which commands the leader of a {@link SessionMachine} appends.
 *
 * @param own the check of the application's machine
 * @param version that of the group
 * @param codeVersion that of the leader's code
 */
record MachineCheck(CommandCheck own, long generation, int level, int version, int codeVersion) implements CommandCheck {
  private static final Optional<MachineReply> MALFORMED = Optional.of(new MachineReply.Malformed());

  @Override
  public Optional<byte[]> refusalOf(byte[] command) {
    return check(command).map(MachineReply.CODEC::encode);
  }

  private Optional<MachineReply> check(byte[] bytes) {
    try {
      return switch (MachineCommand.CODEC.decode(bytes)) {
        case Stamped stamped -> checkOwn(stamped.command());
        // This comes before the level. Otherwise the sender would repeat the command without its guards.
        case Guarded guarded when guarded.viewVersion() < generation -> Optional.of(new MachineReply.OtherGeneration());
        case Guarded guarded -> level >= Guarded.LEVEL ? checkOwn(guarded.stamped().command()) : MALFORMED;
        case Alarmed(var command) -> checkOwn(command);
        case ForgetSessions _ -> Optional.empty();
        case Versioned versioned when versioned.minVersion() > version -> Optional.of(new MachineReply.LostVersion());
        case Versioned versioned -> level >= MachineHeader.LEVEL ? check(versioned.command()) : MALFORMED;
        case RaiseVersion raise -> allows(raise) ? Optional.empty() : MALFORMED;
      };
    } catch (MalformedException _) {
      return MALFORMED;
    } catch (RuntimeException thrown) {
      return Optional.of(SessionMachine.replyOf(thrown));
    }
  }

  private Optional<MachineReply> checkOwn(byte[] command) {
    return own.refusalOf(command).map(SessionMachine::replyOf);
  }

  /** A delayed raise can reach a later group with this id, or a leader whose program was rolled back. */
  private boolean allows(RaiseVersion raise) {
    return level >= MachineHeader.LEVEL && raise.generation() == generation && raise.version() <= codeVersion;
  }
}
