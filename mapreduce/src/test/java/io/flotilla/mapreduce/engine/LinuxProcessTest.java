package io.flotilla.mapreduce.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class LinuxProcessTest {
  @Test
  void aProcessMayHaveAnyName() {
    RandomGenerator random = new SplittableRandom(1);
    for (int round = 0; round < 1_000; round++) {
      StringBuilder name = new StringBuilder();
      random.ints(random.nextInt(16), 0, 6).forEach(index -> name.append("() \n1S".charAt(index)));
      LinuxProcess process = new LinuxProcess(7, random.nextInt(1 << 22), random.nextInt(1 << 22), random.nextBoolean(), random.nextLong());
      String stat = "7 (%s) S %d 9 %d 0 -1 %d 90 0 0 0 0 0 0 0 20 0 1 0 2400 2600960 300 %s 9400 9420 1400 0 0 0 0 0 0 0 0 0 17 1 0 0\n"
          .formatted(name, process.parent(), process.session(), process.isFork() ? 0x400040 : 0x400000,
              Long.toUnsignedString(process.rssLimit()));
      assertThat(LinuxProcess.parse(7, stat)).as(stat).contains(process);
    }
  }

  @Test
  void aProcessThatHasEndedUsesNoMemory() {
    LinuxProcess ended = new LinuxProcess(Integer.MAX_VALUE, 1, 1, true, LinuxProcess.UNLIMITED);
    assertThat(LinuxProcess.of(ended.pid())).isEmpty();
    assertThat(ended.heldBytes()).isZero();
    assertThat(ended.proportionalBytes()).isZero();
  }
}
