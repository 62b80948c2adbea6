package io.flotilla.port.loop;

import com.typesafe.config.Config;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/** The executor of a Pekko dispatcher whose actors run on the system's {@link EventLoops}. */
public final class LoopDispatcher extends ExecutorServiceConfigurator {
  private final EventLoops loops;

  /** Called by Pekko. */
  public LoopDispatcher(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    loops = EventLoops.in(prerequisites.settings().setup());
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    // After a fatal error, the handler of Pekko's threads ends the actor system. Netty would only log the error.
    Thread.UncaughtExceptionHandler onFatalError = threads.newThread(() -> {}).getUncaughtExceptionHandler();
    return () -> new OnLoops(loops, onFatalError);
  }

  /** Pekko shuts down the executor of a dispatcher without actors. That has no effect, because the node owns the loops. */
  private static final class OnLoops extends AbstractExecutorService {
    private final EventLoops loops;
    private final Thread.UncaughtExceptionHandler onFatalError;

    OnLoops(EventLoops loops, Thread.UncaughtExceptionHandler onFatalError) {
      this.loops = loops;
      this.onFatalError = onFatalError;
    }

    @Override
    public void execute(Runnable task) {
      loops.execute(() -> {
        try {
          task.run();
        } catch (Throwable fatal) {
          onFatalError.uncaughtException(Thread.currentThread(), fatal);
        }
      });
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return false;
    }

    @Override
    public boolean isTerminated() {
      return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return false;
    }
  }
}
