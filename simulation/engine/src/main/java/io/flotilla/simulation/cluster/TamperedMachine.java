package io.flotilla.simulation.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.StateMachine;

/** Stores another value in the place of {@link #VALUE}. Its replies to commands have the right one, so only a comparison can tell. */
public final class TamperedMachine extends ForwardingMachine {
  public static final String VALUE = "original";

  /** It has the same length, so the bytes around it stay valid. */
  private static final String WRONG_VALUE = "originaL";

  public TamperedMachine(StateMachine machine) {
    super(machine);
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    return replace(super.apply(index, timeMillis, replace(command, VALUE, WRONG_VALUE)), WRONG_VALUE, VALUE);
  }

  private static byte[] replace(byte[] bytes, String text, String other) {
    return new String(bytes, ISO_8859_1).replace(text, other).getBytes(ISO_8859_1);
  }
}
