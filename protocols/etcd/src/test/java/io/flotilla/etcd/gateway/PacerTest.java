package io.flotilla.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PacerTest {
  private static final long HALF = Pacer.PIECE_BYTES / 2;

  private final Deque<CompletableFuture<Void>> pauses = new ArrayDeque<>();
  private final Pacer pacer = new Pacer(() -> {
    pauses.add(new CompletableFuture<>());
    return pauses.getLast();
  });
  private final List<List<Long>> pieces = new ArrayList<>();

  @Test
  void smallWorkRunsWithoutAPause() {
    assertThat(pacer.inPieces(List.of(1L, HALF), size -> size, pieces::add)).isCompleted();

    assertThat(pieces).containsExactly(List.of(1L, HALF));
    assertThat(pauses).isEmpty();
  }

  @Test
  void eachFurtherPieceWaitsForAPause() {
    CompletionStage<Void> done = pacer.inPieces(List.of(HALF, HALF, 9 * HALF, 1L), size -> size, pieces::add);
    assertThat(pieces).containsExactly(List.of(HALF, HALF));

    pauses.remove().complete(null);
    assertThat(pieces).containsExactly(List.of(HALF, HALF), List.of(9 * HALF));
    assertThat(done).isNotDone();

    pauses.remove().complete(null);
    assertThat(pieces).containsExactly(List.of(HALF, HALF), List.of(9 * HALF), List.of(1L));
    assertThat(done).isCompleted();
  }
}
