package io.flotilla.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.TestCluster;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.singleton.ClusterSingletonManager;
import org.apache.pekko.cluster.singleton.ClusterSingletonManagerSettings;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.jdk.javaapi.FutureConverters;

/** Cuts a Pekko cluster in two, and lets each side remove the other. Both sides still reach the store. */
@Tag("slow")
@Tag("clients")
@FlotillaTest
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SplitClusterTest {
  private static final String CLUSTER = """
      pekko {
        actor.provider = cluster
        # A node ends as in a crash. On leaving, Pekko would release the lease before it stops the singleton.
        coordinated-shutdown.run-by-actor-system-terminate = off
        remote.artery { canonical { hostname = 127.0.0.1, port = 0 }, advanced.test-mode = on, bind.bind-timeout = 60s }
        cluster { jmx.enabled = off, gossip-interval = 200ms, leader-actions-interval = 200ms }
      }
      with-lease { use-lease = "pekko.coordination.lease.flotilla", lease-retry-interval = 200ms }
      without-lease {}
      """;
  private static final Semaphore REFUSALS = new Semaphore(0);

  @AutoClose
  private final Systems systems = new Systems();
  private final BlockingQueue<String> withLease = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> withoutLease = new LinkedBlockingQueue<>();

  @Test
  void aSingletonWithALeaseNeverRunsTwice(TestCluster store) throws InterruptedException {
    ActorSystem a = start("a", store);
    ActorSystem b = start("b", store);
    join(a, a);
    join(b, a);
    assertThat(withLease.take()).isEqualTo("a starts");
    assertThat(withoutLease.take()).isEqualTo("a starts");

    cut(a, b);
    cut(b, a);
    Cluster.get(a).down(Cluster.get(b).selfAddress());
    Cluster.get(b).down(Cluster.get(a).selfAddress());
    assertThat(withoutLease.take()).as("the split makes a singleton without a lease run twice").isEqualTo("b starts");
    REFUSALS.acquire(5);
    assertThat(withLease).isEmpty();

    Systems.stop(a);
    assertThat(withLease.take()).isEqualTo("a stops");
    assertThat(withLease.take()).isEqualTo("b starts");
  }

  private ActorSystem start(String node, TestCluster store) {
    ActorSystem system = systems.start("urls = [\"%s\"], heartbeat-timeout = 15s, lease-class = \"%s\""
        .formatted(store.url("n1"), ObservedLease.class.getName()), CLUSTER);
    startSingleton(system, "with-lease", node, withLease);
    startSingleton(system, "without-lease", node, withoutLease);
    return system;
  }

  private static void startSingleton(ActorSystem system, String name, String node, BlockingQueue<String> events) {
    var config = system.settings().config();
    var settings = ClusterSingletonManagerSettings.create(config.getConfig(name).withFallback(config.getConfig("pekko.cluster.singleton")));
    Props singleton = Props.create(Singleton.class, () -> new Singleton(node, events));
    system.actorOf(ClusterSingletonManager.props(singleton, PoisonPill.getInstance(), settings), name);
  }

  private static void join(ActorSystem node, ActorSystem seed) throws InterruptedException {
    CountDownLatch up = new CountDownLatch(1);
    Cluster.get(node).registerOnMemberUp((Runnable) up::countDown);
    Cluster.get(node).join(Cluster.get(seed).selfAddress());
    up.await();
  }

  private static void cut(ActorSystem from, ActorSystem to) {
    var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) from).provider();
    @SuppressWarnings("deprecation") // Artery has no other command that drops messages.
    Object blackhole = new ThrottlerTransportAdapter.SetThrottle(Cluster.get(to).selfAddress(),
        ThrottlerTransportAdapter.bothDirection(), ThrottlerTransportAdapter.blackholeThrottleMode());
    FutureConverters.asJava(provider.transport().managementCommand(blackhole)).toCompletableFuture().join();
  }

  private static final class Singleton extends AbstractActor {
    private final String node;
    private final BlockingQueue<String> events;

    Singleton(String node, BlockingQueue<String> events) {
      this.node = node;
      this.events = events;
    }

    @Override
    public void preStart() {
      events.add(node + " starts");
    }

    @Override
    public Receive createReceive() {
      return emptyBehavior();
    }

    @Override
    public void postStop() {
      events.add(node + " stops");
    }
  }

  /** Shows that a singleton's manager has asked for the lease in vain. */
  public static final class ObservedLease extends Lease {
    private final Lease lease;

    public ObservedLease(LeaseSettings settings, ExtendedActorSystem system) {
      lease = new FlotillaLease(settings, system);
    }

    @Override
    public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> onLost) {
      return lease.acquire(onLost).thenApply(isAcquired -> {
        if (!isAcquired) {
          REFUSALS.release();
        }
        return isAcquired;
      });
    }

    @Override
    public CompletionStage<Boolean> acquire() {
      return lease.acquire();
    }

    @Override
    public CompletionStage<Boolean> release() {
      return lease.release();
    }

    @Override
    public boolean checkLease() {
      return lease.checkLease();
    }

    @Override
    public LeaseSettings getSettings() {
      return lease.getSettings();
    }
  }
}
