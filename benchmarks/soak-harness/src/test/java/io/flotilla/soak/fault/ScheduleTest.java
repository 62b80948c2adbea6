package io.flotilla.soak.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
  private static final List<String> KEYS = List.of("a", "b");

  @Test
  void theSeedDeterminesTheRounds() {
    assertThat(next(new Schedule(7, KEYS), 100)).isEqualTo(next(new Schedule(7, KEYS), 100)).isNotEqualTo(next(new Schedule(8, KEYS), 100));
  }

  @Test
  void theFaultsOfTheSecondPhaseDoNotDependOnTheLengthOfTheFirst() {
    Schedule slow = new Schedule(7, KEYS);
    Schedule fast = new Schedule(7, KEYS);
    next(slow, 3);
    next(fast, 20);

    assertThat(slow.beginSecondPhase().faults()).isEqualTo(fast.beginSecondPhase().faults());
    assertThat(faultsOf(next(slow, 50)).toList()).isEqualTo(faultsOf(next(fast, 50)).toList());
  }

  @Test
  void sixteenRoundsHaveEachKindOfFaultAndChore() {
    for (long seed = 0; seed < 200; seed++) {
      List<Round> rounds = next(new Schedule(seed, KEYS), 16);

      assertThat(faultsOf(rounds).<Class<?>>map(Fault::getClass)).contains(Fault.class.getPermittedSubclasses());
      assertThat(rounds.stream().<Class<?>>map(round -> round.chore().getClass())).contains(Chore.class.getPermittedSubclasses());
    }
  }

  @Test
  void theNodesThatAreLeftMustAnswerDuringSlowSyncs() {
    Round round = new Schedule(7, KEYS).electWithSlowSyncs();

    assertThat(round.description()).matches("syncs of 200 ms at all hosts; kill -9 of n[123]; .+");
    assertThat(round.chore()).isInstanceOf(Chore.MoveShard.class);
    assertThat(round.demandsProgress()).isTrue();
    assertThat(round.lostHosts()).hasSize(1);
    assertThat(faultsOf(next(new Schedule(7, KEYS), 16)).map(Fault::description))
        .anyMatch(fault -> fault.matches("syncs of .* at n[123]")).anyMatch(fault -> fault.matches("syncs of .* at all hosts"));
  }

  @Test
  void theSurvivorDoesNotRestartAfterThePowerCutOfAll() {
    for (long seed = 0; seed < 200; seed++) {
      Schedule schedule = new Schedule(seed, KEYS);
      String survivor = schedule.survivor();

      assertThat(schedule.beginSecondPhase().description()).contains("power cut of all hosts");
      assertThat(faultsOf(next(schedule, 100))).doesNotContain(new Fault.Crash(survivor), new Fault.FullDisk(survivor))
          .noneMatch(fault -> fault instanceof Fault.PowerCut(List<String> hosts) && hosts.contains(survivor));
    }
  }

  @Test
  void noFaultWaitsForAFrozenDisk() {
    for (Round round : next(new Schedule(7, KEYS), 5000)) {
      assertThat(round.frozenHosts()).hasSizeLessThan(2).allSatisfy(host -> assertThat(round.faults())
          .doesNotContain(new Fault.Crash(host), new Fault.Pause(host), new Fault.FullDisk(host))
          .noneMatch(fault -> fault instanceof Fault.PowerCut(List<String> hosts) && hosts.contains(host)));
    }
  }

  @Test
  void aRunCanAlwaysGoOnWithoutTheFourthNode() {
    Schedule schedule = new Schedule(7, KEYS);
    assertThat(Stream.generate(schedule::next).limit(5).anyMatch(round -> round.chore() instanceof Chore.AddFourth)).isTrue();

    assertThat(Stream.generate(schedule::nextWithoutFourth).limit(3).map(Round::chore))
        .containsExactly(new Chore.RemoveFourth(), new Chore.Nothing(), new Chore.Nothing());
  }

  private static List<Round> next(Schedule schedule, int count) {
    return Stream.generate(schedule::next).limit(count).toList();
  }

  private static Stream<Fault> faultsOf(List<Round> rounds) {
    return rounds.stream().flatMap(round -> round.faults().stream());
  }
}
