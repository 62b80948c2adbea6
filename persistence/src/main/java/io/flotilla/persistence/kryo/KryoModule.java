package io.flotilla.persistence.kryo;

import com.esotericsoftware.kryo.Kryo;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * The registrations of one module: every class that it sends or stores, each with a fixed id. The configuration lists the modules under
 * {@code flotilla.serialization.modules}. A module needs a public constructor without parameters.
 *
 * <p>A released id belongs to its class forever. Ranges: 100 {@link CommonTypes}, 200 Raft, 300 key-value,
 * 400 registry of nodes and groups, from 500 later modules, from 10,000 users.
 */
public interface KryoModule {
  /**
   * Registers this module's classes, each by {@code kryo.register(type, serializer, id)}. Called for each of several Kryo instances. So a
   * serializer may be shared between calls only if it is stateless, like those of {@link Wire}.
   */
  void register(Kryo kryo, ExtendedActorSystem system);
}
