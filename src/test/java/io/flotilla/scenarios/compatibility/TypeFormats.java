package io.flotilla.scenarios.compatibility;

import com.esotericsoftware.kryo.Kryo;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.TextForm;
import io.flotilla.persistence.kryo.KryoModule;
import io.flotilla.persistence.kryo.KryoSerializer;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The formats of all types that {@link RecordCodec} or Kryo encodes. A sample is the bytes, and the value that they
 * mean.
 */
final class TypeFormats {
  private static final int FIRST_ID_OF_USERS = 10_000;

  private final ActorSystem<?> system;
  private final SortedMap<Integer, Class<?>> byKryoId = new TreeMap<>();
  private final List<Class<?>> ofCodecs = EncodedTypes.ofCodecs();

  TypeFormats(ActorSystem<?> system) throws ReflectiveOperationException {
    this.system = system;
    Constructor<?> strict = Class.forName(KryoModule.class.getPackageName() + ".StrictKryo").getDeclaredConstructor();
    strict.setAccessible(true);
    Kryo kryo = (Kryo) strict.newInstance();
    for (Class<? extends KryoModule> module : ProductClasses.implementing(KryoModule.class)) {
      module.getConstructor().newInstance().register(kryo, (ExtendedActorSystem) system.classicSystem());
    }
    IntStream.range(0, FIRST_ID_OF_USERS).mapToObj(kryo::getRegistration).filter(Objects::nonNull)
        .forEach(registration -> byKryoId.put(registration.getId(), registration.getType()));
  }

  List<Class<?>> types() {
    return EncodedTypes.within(Stream.concat(ofCodecs.stream(), byKryoId.values().stream()).toList());
  }

  List<Format> all() {
    List<Format> formats = new ArrayList<>();
    KryoSerializer serializer = new KryoSerializer((ExtendedActorSystem) system.classicSystem());
    formats.add(Format.withoutSample("serializer %d KryoSerializer".formatted(serializer.identifier())));
    byKryoId.forEach((id, type) -> formats.add(ofKryo(id, type, serializer)));
    ofCodecs.forEach(type -> formats.add(Format.withoutSample("codec " + TypeNames.of(type))));
    for (Class<?> type : types()) {
      if (type.isRecord()) {
        formats.add(ofRecord(type));
      } else if (type.isEnum()) {
        for (Object constant : type.getEnumConstants()) {
          formats.add(ofConstant((Enum<?>) constant));
        }
      }
      EncodedTypes.casesOf(type).forEach(leaf -> formats.add(Format.withoutSample(caseSubject(type, leaf))));
    }
    return formats;
  }

  static String recordSubject(Class<?> record) {
    return "record " + TypeNames.withComponents(record);
  }

  static String caseSubject(Class<?> sealed, Class<?> leaf) {
    return "case %s %s".formatted(TypeNames.of(sealed), TypeNames.of(leaf));
  }

  /** For a class of the JDK or a library, only the id is listed. */
  private Format ofKryo(int id, Class<?> type, KryoSerializer serializer) {
    String subject = "kryo %d %s".formatted(id, TypeNames.of(type));
    return type.getName().startsWith("io.flotilla.") ? sampled(subject, type, serializer::toBinary, serializer::fromBinary)
        : Format.withoutSample(subject);
  }

  /** The position counts too, because hand-written formats and sorted collections use it. */
  @SuppressWarnings("EnumOrdinal")
  private static Format ofConstant(Enum<?> constant) {
    return Format.withoutSample(
        "constant %s#%d %s".formatted(TypeNames.of(constant.getDeclaringClass()), constant.ordinal(), constant.name()));
  }

  private <T> Format ofRecord(Class<T> type) {
    ActorRefResolver resolver = ActorRefResolver.get(system);
    RecordCodec<T> codec = RecordCodec.of(type, new TextForm<>(ActorRef.class,
        ref -> resolver.toSerializationFormat((ActorRef<?>) ref), resolver::resolveActorRef));
    return sampled(recordSubject(type), type, value -> codec.encode(type.cast(value)), codec::decodeTrusted);
  }

  private Format sampled(String subject, Class<?> type, Function<Object, byte[]> encode, Function<byte[], Object> decode) {
    Function<Object, String> show =
        value -> HexFormat.of().formatHex(encode.apply(value)) + " " + SampleValues.describe(value);
    return new Format(subject, () -> show.apply(SampleValues.of(type, system.deadLetters())),
        sample -> show.apply(decode.apply(HexFormat.of().parseHex(sample, 0, sample.indexOf(' ')))));
  }
}
