package io.flotilla.soak.load;

import io.flotilla.client.ConditionFailedException;
import io.flotilla.client.Flotilla;
import io.flotilla.client.NotAppliedException;
import io.flotilla.simulation.linearizability.Outcome;
import java.util.function.LongSupplier;

/** Registers, through the thin client. */
record RegisterStore(Flotilla client) implements Store {
  @Override
  public Outcome get(String key) {
    return client.registers().get(key).<Outcome>map(found -> new Outcome.Found(found.text(), found.version())).orElseGet(Outcome.Absent::new);
  }

  @Override
  public Outcome put(String key, String value) throws NotApplied {
    return outcomeOf(() -> client.registers().put(key, value));
  }

  @Override
  public Outcome putIfVersion(String key, String value, long version) throws NotApplied {
    return outcomeOf(() -> client.registers().putIfVersion(key, value, version));
  }

  @Override
  public void close() {
    client.close();
  }

  private static Outcome outcomeOf(LongSupplier write) throws NotApplied {
    try {
      return new Outcome.Written(write.getAsLong());
    } catch (ConditionFailedException conflict) {
      return new Outcome.VersionDiffers(conflict.version());
    } catch (NotAppliedException refusal) {
      throw new NotApplied(refusal);
    }
  }
}
