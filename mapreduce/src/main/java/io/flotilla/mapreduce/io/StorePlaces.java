package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.TablePlace;
import java.util.List;
import java.util.Optional;

/** Compares the inputs and the output of a job that are keys or tables. */
final class StorePlaces {
  private StorePlaces() {}

  /** Leaves out each input that another one includes. Refuses an output that is part of the input. */
  static List<String> distinctInputs(JobSpec spec) throws JobRefusedException {
    List<String> inputs = spec.input().stream().filter(input -> keyPrefixOf(input).isPresent()).distinct().toList();
    if (inputs.stream().anyMatch(input -> includes(input, spec.output()) || includes(spec.output(), input))) {
      throw JobRefusedException.invalid(
          "the output \"%s\" must not be part of the input, because a repeated task would read it".formatted(spec.output()));
    }
    List<String> prefixes = inputs.stream().filter(input -> input.startsWith(JobSpec.STORE)).toList();
    return inputs.stream().filter(input -> !isWithinAnother(input, prefixes)).toList();
  }

  private static boolean isWithinAnother(String input, List<String> prefixes) {
    InputTally.throwIfCancelled();
    return prefixes.stream().anyMatch(other -> input.startsWith(other) && !input.equals(other));
  }

  private static boolean includes(String place, String other) {
    if (place.startsWith(JobSpec.TABLE) && other.startsWith(JobSpec.TABLE)) {
      return TablePlace.of(place).orElseThrow().includes(TablePlace.of(other).orElseThrow());
    }
    return keyPrefixOf(place).flatMap(prefix -> keyPrefixOf(other).filter(inner -> inner.startsWith(prefix))).isPresent();
  }

  private static Optional<String> keyPrefixOf(String place) {
    return RecordStore.prefixOf(place).or(() -> TablePlace.of(place).map(TablePlace::keyPrefix));
  }
}
