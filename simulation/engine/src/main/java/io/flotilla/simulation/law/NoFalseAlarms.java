package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;

/** While all disks keep what they have acknowledged, no replica reports a lost or a contradicted log. */
public final class NoFalseAlarms implements Law {
  @Override
  public void stepped(Stepped stepped) {
    Law.require(!stepped.hasEffect(Effect.LogAlarm.class::isInstance), "No false alarms: %s answers %s with %s",
        stepped.peer(), stepped.input(), stepped.step().effects());
  }
}
