package io.flotilla.persistence.rocksdb;

import com.esotericsoftware.kryo.Kryo;
import io.flotilla.persistence.kryo.KryoModule;
import io.flotilla.persistence.kryo.Wire;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.pekko.actor.ExtendedActorSystem;

/** An application's event. Its module leaves the details to the common types of the Kryo serializer. */
public record Order(Object details) {
  static final Order SAMPLE = new Order(Map.of(
      "id", new UUID(1, 2),
      "placed", Instant.ofEpochSecond(1_700_000_000, 5),
      "items", List.of(Set.of("tea"), Optional.of(Duration.ofMillis(1500)))));

  static final String SETTINGS = """
      flotilla.serialization.modules.orders = "io.flotilla.persistence.rocksdb.Order$Types"
      pekko.actor.serialization-bindings { "io.flotilla.persistence.rocksdb.Order" = flotilla-kryo }""";

  public static final class Types implements KryoModule {
    @Override
    public void register(Kryo kryo, ExtendedActorSystem system) {
      kryo.register(Order.class, Wire.<Order>serializer(
          (writer, out, order) -> writer.writeClassAndObject(out, order.details),
          (reader, in) -> new Order(reader.readClassAndObject(in))), 10_500);
    }
  }
}
