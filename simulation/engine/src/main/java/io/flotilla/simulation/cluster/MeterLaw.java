package io.flotilla.simulation.cluster;

import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.raft.machine.meter.Meter;
import io.flotilla.raft.machine.meter.Meters;
import io.flotilla.simulation.world.World;
import java.util.function.Supplier;

/** The law that each meter equals a fresh count of the records before its cursor, after each command and on each replica. */
public final class MeterLaw {
  public static final String NAME = "Exact meters";

  private MeterLaw() {}

  public static void check(World world, Meters meters) {
    world.look(() -> {
      for (Meter meter : meters.readings().meters()) {
        Amount fresh = meters.amountIn(meter.countedRange().span());
        world.check(fresh.equals(meter.amount()), NAME, "a meter has %s, but its records have %s", meter.amount(), fresh);
      }
    });
  }

  /** {@code observed} passes its calls on to the machine that has the meters. */
  public static StateMachine around(World world, StateMachine observed, Supplier<Meters> meters) {
    return !world.quotas().isOn() ? observed : new ForwardingMachine(observed) {
      @Override
      public byte[] apply(long index, long timeMillis, byte[] command) {
        byte[] reply = super.apply(index, timeMillis, command);
        check(world, meters.get());
        return reply;
      }
    };
  }
}
