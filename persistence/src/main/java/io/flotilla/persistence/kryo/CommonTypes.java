package io.flotilla.persistence.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.Serialization;

/**
 * Common classes that the objects of an application may contain, with the ids 100 to 199. {@link KryoSerializer} registers
 * them after all modules, and leaves out each class and id that a module has taken. Lists, sets and maps of any class are
 * read back as immutable ones in the same order. Lists and sets must not contain null.
 */
public final class CommonTypes implements KryoModule {
  @Override
  public void register(Kryo kryo, ExtendedActorSystem system) {
    StrictKryo strict = (StrictKryo) kryo;
    registerValues(strict);
    registerCollections(strict);
    registerActorRefs(strict, system);
  }

  private static void registerValues(StrictKryo kryo) {
    kryo.offer(100, byte[].class, Wire.<byte[]>serializer(
        (_, out, bytes) -> Wire.writeBytes(out, bytes),
        (_, in) -> Wire.readBytes(in)));
    kryo.offer(101, UUID.class, Wire.<UUID>serializer(
        (_, out, uuid) -> {
          out.writeLong(uuid.getMostSignificantBits());
          out.writeLong(uuid.getLeastSignificantBits());
        },
        (_, in) -> new UUID(in.readLong(), in.readLong())));
    kryo.offer(102, Duration.class, Wire.<Duration>serializer(
        (_, out, duration) -> writeTime(out, duration.getSeconds(), duration.getNano()),
        (_, in) -> Duration.ofSeconds(in.readVarLong(false), in.readVarInt(true))));
    kryo.offer(103, Instant.class, Wire.<Instant>serializer(
        (_, out, instant) -> writeTime(out, instant.getEpochSecond(), instant.getNano()),
        (_, in) -> Instant.ofEpochSecond(in.readVarLong(false), in.readVarInt(true))));
    kryo.offer(104, Optional.class, optional());
  }

  private static void registerCollections(StrictKryo kryo) {
    kryo.offer(110, List.class, Wire.<List<?>>serializer(CommonTypes::writeElements, CommonTypes::readElements));
    kryo.offer(111, Set.class, Wire.<Set<?>>serializer(
        CommonTypes::writeElements,
        (reader, in) -> Collections.unmodifiableSet(new LinkedHashSet<>(readElements(reader, in)))));
    kryo.offer(112, Map.class, Wire.<Map<?, ?>>serializer(CommonTypes::writeMap, CommonTypes::readMap));
  }

  private static void registerActorRefs(StrictKryo kryo, ExtendedActorSystem system) {
    ActorRefResolver resolver = ActorRefResolver.get(Adapter.toTyped(system));
    kryo.offer(120, ActorRef.class, Wire.<ActorRef<?>>serializer(
        (_, out, ref) -> out.writeString(resolver.toSerializationFormat(ref)),
        (_, in) -> resolver.resolveActorRef(in.readString())));
    kryo.offer(121, org.apache.pekko.actor.ActorRef.class, Wire.<org.apache.pekko.actor.ActorRef>serializer(
        (_, out, ref) -> out.writeString(Serialization.serializedActorPath(ref)),
        (_, in) -> system.provider().resolveActorRef(in.readString())));
  }

  private static void writeTime(Output out, long seconds, int nanos) {
    out.writeVarLong(seconds, false);
    out.writeVarInt(nanos, true);
  }

  private static Serializer<Optional<?>> optional() {
    return Wire.serializer(
        (kryo, out, it) -> kryo.writeClassAndObject(out, it.orElse(null)),
        (kryo, in) -> Optional.ofNullable(kryo.readClassAndObject(in)));
  }

  private static void writeElements(Kryo kryo, Output out, Collection<?> elements) {
    Wire.writeAll(out, elements, element -> kryo.writeClassAndObject(out, element));
  }

  private static List<Object> readElements(Kryo kryo, Input in) {
    return Wire.readAll(in, () -> kryo.readClassAndObject(in));
  }

  private static void writeMap(Kryo kryo, Output out, Map<?, ?> map) {
    Wire.writeAll(out, map.entrySet(), entry -> {
      kryo.writeClassAndObject(out, entry.getKey());
      kryo.writeClassAndObject(out, entry.getValue());
    });
  }

  private static Map<Object, Object> readMap(Kryo kryo, Input in) {
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int left = Wire.readCount(in); left > 0; left--) {
      map.put(kryo.readClassAndObject(in), kryo.readClassAndObject(in));
    }
    return Collections.unmodifiableMap(map);
  }
}
