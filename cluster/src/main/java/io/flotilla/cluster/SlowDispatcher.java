package io.flotilla.cluster;

import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * Runs slow work that must continue while the disk hangs. Pekko's dispatcher for blocking work cannot do that, because
 * each replica may hold one of its threads. Here, only the group manager may use the disk.
 */
public final class SlowDispatcher {
  public static final DispatcherSelector SELECTOR = DispatcherSelector.fromConfig("flotilla-slow-dispatcher");

  private SlowDispatcher() {}

  public static Executor of(ActorSystem<?> system) {
    return system.dispatchers().lookup(SELECTOR);
  }
}
