package io.flotilla.pekko;

import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;

/** The actor systems of an application, which end with the test. */
final class Systems implements AutoCloseable {
  static final String BLOCK = "pekko.coordination.lease.flotilla";

  private final List<ActorSystem> started = new ArrayList<>();

  ActorSystem start(String leaseKeys, String otherKeys) {
    ActorSystem system = ActorSystem.create("shop", ConfigFactory.parseString("""
        %1$s { lease-operation-timeout = 60s }
        %1$s { %2$s }
        %3$s
        """.formatted(BLOCK, leaseKeys, otherKeys)).withFallback(ConfigFactory.defaultReference()));
    started.add(system);
    return system;
  }

  static void stop(ActorSystem system) {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  @Override
  public void close() {
    started.forEach(Systems::stop);
  }
}
