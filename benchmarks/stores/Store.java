import module java.base;

/** A connection to a store. A failed or refused operation completes exceptionally. */
interface Store extends AutoCloseable {
  /** Completes once a majority has the value on disk. */
  CompletionStage<?> put(String key, byte[] value);

  /** The strongest read that the store has. */
  CompletionStage<byte[]> get(String key);

  /** Adds 1 to a counter. Only Flotilla has this operation. */
  default CompletionStage<?> add(String key) {
    throw new UnsupportedOperationException("add");
  }

  /** Makes sure that the key exists. */
  default CompletionStage<?> create(String key, byte[] value) {
    return put(key, value);
  }

  static byte[] bytes(String key) {
    return key.getBytes(StandardCharsets.US_ASCII);
  }
}
