package io.flotilla.scenarios.zookeeper.curator;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;

/** A line of {@code LeaderLatch}es. Only the first leads, and the next one takes over when the first is closed. */
final class Latches {
  private final List<LeaderLatch> line = new ArrayList<>();
  private final List<Integer> ledTooEarly = new CopyOnWriteArrayList<>();
  private volatile int first;

  void add(CuratorFramework curator) throws Exception {
    int place = line.size();
    LeaderLatch latch = new LeaderLatch(curator, "/latch");
    latch.addListener(new LeaderLatchListener() {
      @Override
      public void isLeader() {
        if (place > first) {
          ledTooEarly.add(place);
        }
      }

      @Override
      public void notLeader() {}
    });
    latch.start();
    line.add(latch);
    Await.until("latch %d is in the line".formatted(place), () -> latch.getOurPath() != null);
  }

  /** The successor has set its watch before the last kill. */
  void handOver() throws IOException {
    int leader = first;
    Await.until("latch %d leads".formatted(leader), line.get(leader)::hasLeadership);
    first = leader + 1;
    line.get(leader).close();
    Await.until("latch %d takes over".formatted(first), line.get(first)::hasLeadership);
    assertThat(ledTooEarly).as("latches that have led beside another").isEmpty();
  }
}
