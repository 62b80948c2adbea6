package io.flotilla.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.machine.LevelProtocol;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class KnownLevelTest {
  private byte clusterLevel = 2;
  private int questions;

  @Test
  void aClientAsksOnlyUntilTheClusterHasTheNeededLevel() {
    KnownLevel known = new KnownLevel(_ -> {
      questions++;
      byte[] reply = {LevelProtocol.query()[0], clusterLevel};
      return CompletableFuture.completedFuture(new GroupReply.Answered(reply));
    });

    assertThat(known.getAsInt()).isEqualTo(2);
    clusterLevel = 3;
    assertThat(known.getAsInt()).isEqualTo(3);
    assertThat(known.getAsInt()).isEqualTo(3);
    assertThat(questions).isEqualTo(2);
  }
}
