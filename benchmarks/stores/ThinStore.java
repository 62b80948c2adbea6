import module java.base;

import io.flotilla.client.Flotilla;

/** Flotilla through its thin client. */
record ThinStore(Flotilla client) implements Store {
  static void main() {
    StoreLoad.serve(urls -> new ThinStore(Flotilla.at(urls).connect()));
  }

  @Override
  public CompletionStage<?> put(String key, byte[] value) {
    return client.async().put(key, value);
  }

  @Override
  public CompletionStage<byte[]> get(String key) {
    return client.async().get(key).thenApply(entry -> entry.orElseThrow().value());
  }

  @Override
  public CompletionStage<?> add(String key) {
    return client.async().add(key, 1);
  }

  @Override
  public void close() {
    client.close();
  }
}
