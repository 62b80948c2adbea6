import module java.base;

/** A connection to a store. A failed or refused operation completes exceptionally. */
interface Store extends AutoCloseable {
  /** Completes once a majority has the value on disk. */
  CompletionStage<?> put(String key, byte[] value);

  /** A linearizable read. */
  CompletionStage<byte[]> get(String key);
}
