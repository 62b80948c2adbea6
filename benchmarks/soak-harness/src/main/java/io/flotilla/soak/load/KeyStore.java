package io.flotilla.soak.load;

import io.flotilla.client.ConditionFailedException;
import io.flotilla.client.Flotilla;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.Operation;
import io.flotilla.simulation.linearizability.Outcome;

/** Keys, through the thin client. */
record KeyStore(Flotilla client) implements Store {
  @Override
  public Outcome get(String key) {
    return client.get(key).<Outcome>map(entry -> new Outcome.Found(Values.textOf(entry.value()), entry.version())).orElseGet(Outcome.Absent::new);
  }

  @Override
  public Outcome put(String key, String value) throws NotApplied {
    return write(Operation.put(key, Values.of(value)));
  }

  @Override
  public Outcome putIfVersion(String key, String value, long version) throws NotApplied {
    Operation put = Operation.put(key, Values.of(value));
    return write(version == 0 ? put.ifAbsent() : put.ifVersion(version));
  }

  @Override
  public void close() {
    client.close();
  }

  private Outcome write(Operation operation) throws NotApplied {
    try {
      return new Outcome.Written(client.execute(operation).version());
    } catch (ConditionFailedException conflict) {
      return new Outcome.VersionDiffers(conflict.version());
    } catch (NotAppliedException refusal) {
      throw new NotApplied(refusal);
    }
  }
}
