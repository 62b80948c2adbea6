package io.flotilla.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raft.Progress.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
  private final Progress unknown = Progress.unknown(10, 1);

  @Test
  void aNewLeaderFirstProbesAtTheEndOfItsLog() {
    assertThat(unknown).isEqualTo(new Progress(0, 10, new Mode.Probing(false), 0, 1, 1, Pace.FIRST, unknown.trust()));
  }

  @Test
  void onlyOneProbeIsSentAtATime() {
    assertThat(unknown.sent(9, 2).mode()).isEqualTo(new Mode.Probing(true));
    assertThat(unknown.sent(9, 2).nextIndex()).isEqualTo(10);
  }

  @Test
  void anAcceptedProbeBeginsReplication() {
    assertThat(unknown.sent(12, 2).matched(12, 3)).isEqualTo(new Progress(12, 13, new Mode.Replicating(List.of()), 0, 1, 3, Pace.FIRST, unknown.trust()));
  }

  @Test
  void anAnswerToAnEarlierMessageDoesNotEndTheProbe() {
    assertThat(unknown.sent(12, 2).matched(5, 3).mode()).isEqualTo(new Mode.Probing(true));
  }

  @Test
  void answeredAppendsAreNoLongerInFlight() {
    Progress replicating = unknown.matched(9, 1).sent(11, 2).sent(13, 2).sent(15, 2);
    assertThat(replicating.mode()).isEqualTo(new Mode.Replicating(List.of(11L, 13L, 15L)));
    assertThat(replicating.nextIndex()).isEqualTo(16);
    assertThat(replicating.matched(13, 3).mode()).isEqualTo(new Mode.Replicating(List.of(15L)));
  }

  @Test
  void theLeaderDoesNotWaitForAReadThatALateAnswerHasOvertaken() {
    Progress reading = unknown.matched(9, 1).reading(2);

    assertThat(reading.matched(9, 3).mode()).isEqualTo(new Mode.ReadingJournal(List.of(), true));
    assertThat(reading.matched(10, 3).mode()).isEqualTo(new Mode.ReadingJournal(List.of(), false));
  }

  @Test
  void matchIndexNeverDecreases() {
    assertThat(unknown.matched(12, 2).matched(4, 3).matchIndex()).isEqualTo(12);
  }

  @Test
  void aProbeStartsAfterTheLastMatchingEntry() {
    assertThat(unknown.matched(12, 2).probing(3)).isEqualTo(new Progress(12, 13, new Mode.Probing(false), 0, 1, 2, Pace.FIRST, unknown.trust()));
  }

  @Test
  void onlyACompleteSnapshotEndsTheTransfer() {
    Progress snapshotting = unknown.sentChunk(20, 0, 2);
    assertThat(snapshotting.matched(12, 3).mode()).isEqualTo(new Mode.Snapshotting(20, 0));
    assertThat(snapshotting.matched(20, 3).mode()).isEqualTo(new Mode.Replicating(List.of()));
    assertThatThrownBy(() -> snapshotting.sent(12, 3)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void theAcknowledgedRoundNeverDecreases() {
    assertThat(unknown.heard(7, 2).heard(3, 3)).isEqualTo(new Progress(0, 10, new Mode.Probing(false), 7, 3, 1, Pace.FIRST, unknown.trust()));
  }
}
