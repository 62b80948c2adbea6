package io.flotilla.soak.fault;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Overlapping faults, after which the cluster must recover. The faults begin one after the other, and end in the same order.
 *
 * @param gap the time before each fault begins, and between the ends of two faults
 * @param hold the time for which all faults are in progress together
 */
public record Round(List<Fault> faults, Chore chore, Duration gap, Duration hold) {
  public Round {
    faults = List.copyOf(faults);
  }

  /** A node whose disk is full restarts within its process. */
  public boolean startsNode() {
    return chore instanceof Chore.AddFourth
        || faults.stream().anyMatch(fault -> fault instanceof Fault.Crash || fault instanceof Fault.PowerCut || fault instanceof Fault.FullDisk);
  }

  public List<String> frozenHosts() {
    return faults.stream().flatMap(fault -> fault instanceof Fault.FrozenDisk(String host) ? Stream.of(host) : Stream.empty()).toList();
  }

  /** The hosts that cannot answer, because their disk is frozen or their node is killed. */
  public List<String> lostHosts() {
    Stream<String> killed = faults.stream().flatMap(fault -> fault instanceof Fault.Crash(String host) ? Stream.of(host) : Stream.empty());
    return Stream.concat(frozenHosts().stream(), killed).toList();
  }

  /** Whether the hosts that are not lost are a majority, and must answer while the faults last. */
  public boolean demandsProgress() {
    return lostHosts().size() < 2 && faults.stream().anyMatch(Round::isStall)
        && faults.stream().allMatch(fault -> isStall(fault) || fault instanceof Fault.Crash);
  }

  private static boolean isStall(Fault fault) {
    return fault instanceof Fault.FrozenDisk || fault instanceof Fault.SlowSyncs || fault instanceof Fault.BlockedLog;
  }

  public String description() {
    return Stream.concat(faults.stream().map(Fault::description), Stream.of(chore.description()))
        .filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
  }
}
