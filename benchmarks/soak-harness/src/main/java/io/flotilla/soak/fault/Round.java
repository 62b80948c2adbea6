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

  /** Such a round leaves a healthy majority, because it freezes at most one disk. */
  public boolean hasOnlyStalls() {
    return faults.stream().allMatch(fault -> fault instanceof Fault.FrozenDisk || fault instanceof Fault.BlockedLog);
  }

  public String description() {
    return Stream.concat(faults.stream().map(Fault::description), Stream.of(chore.description()))
        .filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
  }
}
