package io.flotilla.port.loop;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A group of Netty's event loops, and the threads for their TLS handshakes. A node passes its loops to its actor system
 * as a {@link Setup}, and closes them after that system has ended. Thread-safe.
 */
public final class EventLoops extends Setup {
  private static final int CLOSE_SECONDS = 5;
  private static final int IDLE_SECONDS = 60;

  private final EventLoopGroup group;
  private final List<Loop> loops = new ArrayList<>();
  private final ThreadPoolExecutor handshakes;
  private final AtomicInteger turn = new AtomicInteger();

  /** Each thread starts with its first task, and has this name. */
  @SuppressWarnings("deprecation") // An application that embeds a node may have Netty 4.1, which lacks the newer names.
  public EventLoops(String name, int count) {
    group = new NioEventLoopGroup(count, new DefaultThreadFactory(name, true));
    group.forEach(thread -> loops.add(new Loop((EventLoop) thread)));
    handshakes = new ThreadPoolExecutor(count, count, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
        new DefaultThreadFactory("flotilla-tls", true));
    handshakes.allowCoreThreadTimeOut(true);
  }

  /** The loops of a node's actor system. */
  public static EventLoops of(ActorSystem<?> system) {
    return in(system.classicSystem().settings().setup());
  }

  static EventLoops in(ActorSystemSetup setup) {
    return setup.get(EventLoops.class)
        .orElseThrow(() -> new IllegalStateException("the actor system was created without event loops"));
  }

  public int count() {
    return loops.size();
  }

  /** For a port whose connections are spread over all loops. */
  public PortThreads all() {
    return new PortThreads(group, handshakes);
  }

  /** For a port whose connections share state without locks. */
  public PortThreads one() {
    return new PortThreads(group.next(), handshakes);
  }

  /** Whether the thread of a connection is late at the moment, so that its reads and writes would wait. */
  public BooleanSupplier isHeld(EventLoop thread) {
    return loops.stream().filter(loop -> loop.runsOn(thread)).findFirst().orElseThrow()::isHeld;
  }

  List<Loop> loops() {
    return loops;
  }

  /** A task that is submitted on a loop stays there, so no thread must be woken. Other tasks go to the loops in turn. */
  void execute(Runnable task) {
    for (Loop loop : loops) {
      if (loop.isCurrent()) {
        loop.execute(task);
        return;
      }
    }
    loops.get(Math.floorMod(turn.getAndIncrement(), loops.size())).execute(task);
  }

  /** Closes all connections of the loops. The result completes when the loops have ended. */
  public CompletionStage<Void> close() {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    var _ = group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).addListener(_ -> {
      handshakes.shutdown();
      closed.complete(null);
    });
    return closed;
  }
}
