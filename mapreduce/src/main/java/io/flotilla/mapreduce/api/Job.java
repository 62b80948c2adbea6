package io.flotilla.mapreduce.api;

import java.util.Optional;
import java.util.SortedMap;

/**
 * A job: {@code map (K1, V1) -> list (K2, V2)}, {@code reduce (K2, list (V2)) -> list (K3, V3)} (§2.2 of the paper). The class must be public
 * and have a public constructor without arguments.
 *
 * @param <K1> input keys
 * @param <V1> input values
 * @param <K2> intermediate keys
 * @param <V2> intermediate values
 * @param <K3> output keys
 * @param <V3> output values
 */
public interface Job<K1, V1, K2, V2, K3, V3> {
  /**
   * Receives the parameters with which the job was submitted. Called once, before all other methods.
   *
   * @throws IllegalArgumentException if a parameter is missing, malformed or unknown. The job is then refused with this message
   */
  default void configure(SortedMap<String, String> params) {}

  /** Defines the records of the input. */
  InputFormat<K1, V1> input();

  /** Whether the mapper takes {@link InputFormat#rawLines} for UTF-8. The job then fails at a line that is not, as with {@code lines()}. */
  default boolean decodesText() {
    return false;
  }

  /** Creates a mapper for one task. */
  Mapper<K1, V1, K2, V2> mapper();

  /** Encodes intermediate keys. Records are sorted and grouped by the encoded bytes. */
  Codec<K2> keys();

  /** Encodes intermediate values. */
  Codec<V2> values();

  /** Creates a reducer for one task. */
  Reducer<K2, V2, K3, V3> reducer();

  /** Defines how the output is written. */
  OutputFormat<K3, V3> output();

  /** Defines how the mapper's pairs are written if the job runs with 0 reducers. */
  default OutputFormat<K2, V2> mapOnlyOutput() {
    return OutputFormat.text();
  }

  /** Merges values before they leave the map task (§4.3). */
  default Optional<Combiner<K2, V2>> combiner() {
    return Optional.empty();
  }

  /** Chooses the reduce task for each key (§4.1). If empty, a hash of the key's bytes decides, or its range if {@link #totalOrder} is true. */
  default Optional<Partitioner<K2>> partitioner() {
    return Optional.empty();
  }

  /**
   * The order in which the reducer gets the keys of a partition (§4.2). If different keys can compare as equal, also define a
   * {@link #partitioner}. Otherwise they may reach different reduce tasks.
   */
  default KeyOrder order() {
    return KeyOrder.BYTES;
  }

  /**
   * Whether the output is sorted across all parts. Each partition then gets a range of keys, which is chosen from a sample of the input.
   * Requires {@link KeyOrder#BYTES} and no {@link #partitioner}.
   */
  default boolean totalOrder() {
    return false;
  }
}
