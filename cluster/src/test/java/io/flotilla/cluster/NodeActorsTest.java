package io.flotilla.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.work.WholeStart;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("clients")
class NodeActorsTest {
  private static final int MAX_COLLECTIONS = 30;

  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  @Test
  void aCallersThreadDoesNotKeepAStoppedActorSystem() throws InterruptedException {
    WeakReference<Object> system = usedAndStoppedSystem();
    for (int i = 0; i < MAX_COLLECTIONS && !system.refersTo(null); i++) {
      System.gc();
      collected.remove(1_000);
    }
    assertThat(system.get()).isNull();
  }

  private WeakReference<Object> usedAndStoppedSystem() {
    Config config = ConfigFactory.parseString("""
        pekko.actor.provider = remote
        pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
        """).withFallback(ConfigFactory.load());
    ActorSystem<Void> system =
        WholeStart.run("the system", () -> ActorSystem.create(Behaviors.empty(), "stopped", config), ActorSystem::terminate);
    try {
      assertThat(NodeActors.remote(system, "flotilla").service("127.0.0.1:1", "planner").path())
          .hasToString("pekko://flotilla@127.0.0.1:1/user/planner");
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
    return new WeakReference<>(system.classicSystem(), collected);
  }
}
