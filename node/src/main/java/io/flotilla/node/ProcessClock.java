package io.flotilla.node;

import com.sun.management.GarbageCollectionNotificationInfo;
import io.flotilla.raft.actor.RaftClock;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/** The clocks of this machine, and the long pauses of the garbage collector. Thread-safe. */
final class ProcessClock implements RaftClock {
  private static final long REMEMBERED_NANOS = Duration.ofSeconds(10).toNanos();
  /** ZGC and Shenandoah also report their whole cycles, during which the program runs. */
  private static final String CONCURRENT_ACTION = "end of GC cycle";

  private final long longPauseMillis;
  private volatile long pausedNanos = System.nanoTime() - REMEMBERED_NANOS;

  /** Listens to the collectors until the node has stopped. A pause counts from a third of the election timeout. */
  ProcessClock(Duration electionTimeout, CompletionStage<?> stopped) {
    longPauseMillis = electionTimeout.toMillis() / 3;
    NotificationListener listener = (notification, _) -> onNotification(notification);
    for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (collector instanceof NotificationEmitter emitter) {
        emitter.addNotificationListener(listener, null, null);
        var _ = stopped.whenComplete((_, _) -> remove(listener, emitter));
      }
    }
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public long millis() {
    return System.currentTimeMillis();
  }

  @Override
  public boolean hasPausedRecently() {
    return System.nanoTime() - pausedNanos < REMEMBERED_NANOS;
  }

  private void onNotification(Notification notification) {
    if (notification.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
      var collection = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
      if (!collection.getGcAction().equals(CONCURRENT_ACTION) && collection.getGcInfo().getDuration() >= longPauseMillis) {
        pausedNanos = System.nanoTime();
      }
    }
  }

  private static void remove(NotificationListener listener, NotificationEmitter emitter) {
    try {
      emitter.removeNotificationListener(listener);
    } catch (ListenerNotFoundException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
