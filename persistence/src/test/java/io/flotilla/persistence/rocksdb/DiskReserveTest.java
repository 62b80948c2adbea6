package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulates a disk with a given size. The reserve is a real file, whose size is subtracted. */
class DiskReserveTest {
  private static final long RESERVE = 4 << 20;
  private static final long MARGIN = RESERVE / 2;

  @TempDir Path folder;
  private long spaceBytes = 10 * RESERVE;
  private DiskReserve reserve;

  @BeforeEach
  void open() {
    Path file = folder.resolve("reserve");
    reserve = new DiskReserve(file, RESERVE, () -> Math.max(0, spaceBytes - file.toFile().length()));
    reserve.look();
  }

  /** Sets the free space in addition to the reserve. */
  private void leave(long freeBytes) {
    spaceBytes = freeBytes + heldBytes();
    reserve.look();
    reserve.look();
  }

  private long heldBytes() {
    return folder.resolve("reserve").toFile().length();
  }

  @Test
  void aDiskWithSpaceHasRoomAndAReserve() {
    assertThat(heldBytes()).isEqualTo(RESERVE);
    assertThat(reserve.hasRoom()).isTrue();
  }

  @Test
  void theWorkOfDatabasesIsNoRoomForData() {
    reserve.alsoKeepFree(() -> RESERVE);
    leave(2 * RESERVE + 7);
    assertThat(reserve.roomBytes()).isEqualTo(7);
    leave(2 * RESERVE - 1);
    assertThat(reserve.hasRoom()).isFalse();
    assertThat(reserve.roomBytes()).isZero();
  }

  @Test
  void thereIsNoRoomIfLessThanTheReserveIsFreeInAddition() {
    leave(RESERVE);
    assertThat(reserve.hasRoom()).isTrue();
    leave(RESERVE - 1);
    assertThat(reserve.hasRoom()).isFalse();
    assertThat(heldBytes()).isEqualTo(RESERVE);
  }

  @Test
  void theReserveIsDeletedWhenTheDiskIsFullAndWrittenAgainWhenThereIsSpace() {
    leave(0);
    assertThat(heldBytes()).isZero();
    assertThat(reserve.hasRoom()).isFalse();
    leave(2 * RESERVE + MARGIN - 1);
    assertThat(heldBytes()).isZero();
    assertThat(reserve.hasRoom()).isFalse();
    leave(2 * RESERVE + MARGIN);
    assertThat(heldBytes()).isEqualTo(RESERVE);
    assertThat(reserve.hasRoom()).isTrue();
  }

  @Test
  void aFullDiskHasRoomAgainOnlyWithAMargin() {
    leave(RESERVE - 1);
    leave(RESERVE + MARGIN - 1);
    assertThat(reserve.hasRoom()).isFalse();

    leave(RESERVE + MARGIN);
    assertThat(reserve.roomBytes()).isEqualTo(MARGIN);
    leave(RESERVE);
    assertThat(reserve.hasRoom()).isTrue();
  }

  @Test
  void theReserveIsKeptWhileAnotherProgramFillsTheDisk() {
    spaceBytes = RESERVE;
    reserve.look();
    assertThat(heldBytes()).isEqualTo(RESERVE);
    reserve.look();
    assertThat(heldBytes()).isZero();
  }

  @Test
  void aSnapshotMustLeaveSomeSpace() throws IOException {
    leave(RESERVE / 4);
    reserve.requireRoomForSnapshot(1);
    leave(RESERVE / 4 - 1);
    spaceBytes = RESERVE / 4 - 1;
    assertThatThrownBy(() -> reserve.requireRoomForSnapshot(1)).isInstanceOf(IOException.class).hasMessageContaining(folder.toString());
  }

  @Test
  void afterASnapshotRanOutOfSpaceThereIsNoRoomForDataUntilOneIsSaved() {
    long snapshot = 5 * RESERVE;
    spaceBytes = RESERVE;
    assertThatThrownBy(() -> reserve.requireRoomForSnapshot(snapshot)).isInstanceOf(IOException.class);
    leave(snapshot);   // its files are deleted
    assertThat(reserve.hasRoom()).isFalse();
    assertThat(heldBytes()).isZero();
    reserve.onSnapshotWritten();
    reserve.look();
    assertThat(reserve.hasRoom()).isTrue();
    assertThat(heldBytes()).isEqualTo(RESERVE);
  }

  @Test
  void withoutAReserveThereIsAlwaysRoom() throws IOException {
    DiskReserve none = new DiskReserve(folder.resolve("none"), 0, () -> 0);
    none.look();
    none.requireRoomForSnapshot(1);
    assertThat(none.hasRoom()).isTrue();
    assertThat(folder.resolve("none")).doesNotExist();
  }
}
