package io.flotilla.persistence.kryo;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.ByteBufferOutput;
import com.esotericsoftware.kryo.io.KryoBufferOverflowException;
import com.esotericsoftware.kryo.util.Pool;
import com.typesafe.config.Config;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.ByteBufferSerializer;
import org.apache.pekko.serialization.JSerializer;
import org.apache.pekko.serialization.SerializationExtension;

/**
 * Serializes only the classes that the modules under {@code flotilla.serialization.modules} have registered. Between nodes it writes directly
 * into the transport's buffer. To use it for an interface, add {@code pekko.actor.serialization-bindings { "…" = flotilla-kryo }}. Thread-safe,
 * because Kryo instances are pooled.
 */
public final class KryoSerializer extends JSerializer implements ByteBufferSerializer {
  /** Part of every message and record. Must never change. */
  public static final int IDENTIFIER = 70250;

  private static final String MODULES = "flotilla.serialization.modules";
  private static final int MAX_POOLED = 32;
  private static final ByteBuffer NONE = ByteBuffer.allocate(0);

  /** A Kryo instance and its buffers. Used by one thread at a time. */
  private record Instance(StrictKryo kryo, SplicingOutput heap, ByteBufferOutput wire, BoundedInput input) {}

  private final Pool<Instance> pool;
  private volatile MessageGate gate = MessageGate.OPEN;

  /** Called by Pekko. Fails if two modules use the same id. */
  public KryoSerializer(ExtendedActorSystem system) {
    List<KryoModule> modules = modules(system);
    pool = new Pool<>(true, false, MAX_POOLED) {
      @Override
      protected Instance create() {
        return instance(modules, system);
      }
    };
    pool.free(pool.obtain()); // finds wrong registrations now, and not at the first message
  }

  /** From now on, all messages of this serializer between {@code system} and other actor systems pass the gate. */
  public static void install(ClassicActorSystemProvider system, MessageGate gate) {
    of(system).gate = gate;
  }

  /** The serializer of an actor system. */
  public static KryoSerializer of(ClassicActorSystemProvider system) {
    return (KryoSerializer) SerializationExtension.get(system).serializerByIdentity().apply(IDENTIFIER);
  }

  /** The stamp of the messages that leave the actor system at the moment. */
  public OptionalLong stamp() {
    return gate.stamp();
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public boolean includeManifest() {
    return false;
  }

  @Override
  public byte[] toBinary(Object object) {
    return toBytes(object, OptionalLong.empty());
  }

  /** The bytes of {@link #toBinary(Object)} in pieces, which share the object's large payloads. The caller must not change them. */
  public List<byte[]> toPieces(Object object) {
    Instance instance = pool.obtain();
    try {
      instance.kryo.writeClassAndObject(instance.heap, object);
      return instance.heap.toPieces();
    } finally {
      instance.heap.release();
      pool.free(instance);
    }
  }

  /** The bytes of a message with its stamp, for a transport other than remoting. */
  public byte[] toMessage(Object message) {
    return toBytes(message, gate.stamp());
  }

  /** Reads what {@link #toMessage} wrote. Throws a {@link MessageRefusal} if the gate refuses the message. */
  public Object fromMessage(ByteBuffer bytes) {
    return fromBinary(bytes.order(ByteOrder.LITTLE_ENDIAN), "");
  }

  private byte[] toBytes(Object object, OptionalLong stamp) {
    Instance instance = pool.obtain();
    try {
      instance.kryo.writeClassAndObject(instance.heap, object);
      if (stamp.isPresent()) {
        instance.heap.writeLong(stamp.getAsLong());
      }
      return instance.heap.toBytes();
    } finally {
      instance.heap.release();
      pool.free(instance);
    }
  }

  /**
   * Writes into the transport's buffer.
   *
   * @throws BufferOverflowException the buffer is too small; the transport relies on this exception
   */
  @Override
  public void toBinary(Object object, ByteBuffer buffer) {
    Instance instance = pool.obtain();
    try {
      instance.wire.setBuffer(buffer);
      instance.kryo.writeClassAndObject(instance.wire, object);
      OptionalLong stamp = gate.stamp();
      if (stamp.isPresent()) {
        buffer.putLong(stamp.getAsLong());
      }
    } catch (KryoException e) {
      throw isOverflow(e) ? (BufferOverflowException) new BufferOverflowException().initCause(e) : e;
    } finally {
      instance.wire.setBuffer(NONE);
      pool.free(instance);
    }
  }

  /** Ignores the class, which Pekko passes only to serializers that ask for a manifest. */
  @Override
  public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    Object object = read(buffer);
    if (buffer.hasRemaining()) {
      throw new KryoException("%d bytes are left over after %s".formatted(buffer.remaining(), object.getClass()));
    }
    return object;
  }

  /** Reads from the transport's buffer, and throws if the {@link MessageGate} refuses the message. */
  @Override
  public Object fromBinary(ByteBuffer buffer, String manifest) {
    Object message = read(buffer);
    OptionalLong stamp = buffer.remaining() >= Long.BYTES ? OptionalLong.of(buffer.getLong()) : OptionalLong.empty();
    gate.refusalOf(message, stamp).ifPresent(refusal -> {
      throw refusal;
    });
    return message;
  }

  private Object read(ByteBuffer buffer) {
    Instance instance = pool.obtain();
    try {
      instance.input.setBuffer(buffer);
      return instance.kryo.readClassAndObject(instance.input);
    } finally {
      instance.input.setBuffer(NONE);
      pool.free(instance);
    }
  }

  private static boolean isOverflow(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof KryoBufferOverflowException || cause instanceof BufferOverflowException) {
        return true;
      }
    }
    return false;
  }

  private static Instance instance(List<KryoModule> modules, ExtendedActorSystem system) {
    StrictKryo kryo = new StrictKryo();
    kryo.setClassLoader(system.dynamicAccess().classLoader());
    modules.forEach(module -> module.register(kryo, system));
    new CommonTypes().register(kryo, system);
    return new Instance(kryo, new SplicingOutput(), new ByteBufferOutput(NONE), new BoundedInput());
  }

  private static List<KryoModule> modules(ExtendedActorSystem system) {
    Config modules = system.settings().config().getConfig(MODULES);
    return new TreeMap<>(modules.root().unwrapped()).values().stream()
        .map(name -> module(String.valueOf(name), system.dynamicAccess().classLoader()))
        .toList();
  }

  private static KryoModule module(String className, ClassLoader loader) {
    try {
      return Class.forName(className, true, loader).asSubclass(KryoModule.class).getConstructor().newInstance();
    } catch (ReflectiveOperationException | ClassCastException e) {
      throw new IllegalArgumentException(
          "%s names %s, which cannot be used as a KryoModule: %s".formatted(MODULES, className, e), e);
    }
  }
}
