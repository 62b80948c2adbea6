package io.flotilla.soak.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
  private static final List<String> KEYS = List.of("a", "b");

  @Test
  void theSeedDeterminesTheSchedule() {
    Duration hour = Duration.ofHours(1);

    assertThat(Schedule.of(7, hour, KEYS)).isEqualTo(Schedule.of(7, hour, KEYS)).isNotEqualTo(Schedule.of(8, hour, KEYS));
  }

  @Test
  void sixMinutesHaveEachKindOfFaultAndChore() {
    for (long seed = 0; seed < 200; seed++) {
      List<Round> rounds = Schedule.of(seed, Duration.ofMinutes(6), KEYS).rounds();

      assertThat(faultsOf(rounds).<Class<?>>map(Fault::getClass)).contains(Fault.class.getPermittedSubclasses());
      assertThat(faultsOf(rounds)).anyMatch(fault -> fault instanceof Fault.PowerCut cut && cut.isTotal());
      assertThat(rounds.stream().<Class<?>>map(round -> round.chore().getClass())).contains(Chore.class.getPermittedSubclasses());
    }
  }

  @Test
  void theSurvivorIsNotKilledAfterTheFirstThird() {
    for (long seed = 0; seed < 200; seed++) {
      Schedule schedule = Schedule.of(seed, Duration.ofMinutes(3 + seed), KEYS);
      List<Round> later = schedule.rounds().subList(schedule.rounds().size() / 3, schedule.rounds().size());

      assertThat(faultsOf(later)).doesNotContain(new Fault.Crash(schedule.survivor()), new Fault.FullDisk(schedule.survivor()))
          .noneMatch(fault -> fault instanceof Fault.PowerCut(List<String> hosts) && hosts.contains(schedule.survivor()));
    }
  }

  private static Stream<Fault> faultsOf(List<Round> rounds) {
    return rounds.stream().flatMap(round -> round.faults().stream());
  }
}
