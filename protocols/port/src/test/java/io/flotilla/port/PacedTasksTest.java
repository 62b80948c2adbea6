package io.flotilla.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.port.PacedTasks;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PacedTasksTest {
  private final EventLoop loop = new DefaultEventLoop();
  private final Executor paced = new PacedTasks().on(loop);

  @AfterEach
  void stopLoop() {
    loop.shutdownGracefully(0, 1, TimeUnit.MINUTES).syncUninterruptibly();
  }

  private void awaitEarlierTasks() {
    CompletableFuture.runAsync(() -> { }, paced).orTimeout(1, TimeUnit.MINUTES).join();
  }

  @Test
  void otherWorkOfTheLoopWaitsForOnlyOneTurnOfABurstWhichKeepsItsOrder() {
    List<Integer> burst = IntStream.range(0, 10_000).boxed().toList();
    List<Integer> done = new ArrayList<>();
    CompletableFuture<Integer> doneBeforeOther = new CompletableFuture<>();
    loop.execute(() -> {
      burst.forEach(number -> paced.execute(() -> done.add(number)));
      loop.execute(() -> doneBeforeOther.complete(done.size()));
    });

    assertThat(doneBeforeOther.join()).isEqualTo(PacedTasks.TASKS_PER_TURN);
    awaitEarlierTasks();
    assertThat(done).isEqualTo(burst);
  }

  @Test
  void aTaskThatFailsDoesNotStopTheLaterOnes() {
    CompletableFuture<Boolean> later = new CompletableFuture<>();
    paced.execute(() -> {
      throw new IllegalStateException("a bug");
    });
    paced.execute(() -> later.complete(loop.inEventLoop()));

    assertThat(later.orTimeout(1, TimeUnit.MINUTES).join()).isTrue();
  }

  @Test
  void aLoopThatHasStoppedRejectsEachTask() {
    stopLoop();

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> paced.execute(() -> { })).isInstanceOf(RejectedExecutionException.class);
    }
  }
}
