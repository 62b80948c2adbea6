package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.Role;

/**
 * A pulse never confirms a read, renews a lease or causes a resend. It carries no round, and may have waited long in the
 * network. So what a leader learns from its node changes neither its rounds nor its followers' progress.
 */
public final class HarmlessPulses implements Law {
  @Override
  public void stepped(Stepped stepped) {
    boolean isFromNode = stepped.input() instanceof Input.Observed || stepped.input() instanceof Input.Woken;
    if (isFromNode && stepped.before().role() instanceof Role.Leader leader) {
      Law.require(stepped.after().role().equals(leader), "Harmless pulses: %s changes %s to %s", stepped.input(), leader,
          stepped.after().role());
      Law.require(!stepped.hasEffect(effect -> !(effect instanceof Effect.SetTimer)), "Harmless pulses: %s causes %s",
          stepped.input(), stepped.step().effects());
    }
  }
}
