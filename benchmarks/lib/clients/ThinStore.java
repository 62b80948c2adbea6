import module java.base;

import io.flotilla.client.Flotilla;

/** Flotilla through its thin client. */
record ThinStore(Flotilla client) implements Store {
  static void main() {
    StoreLoad.serve(url -> new ThinStore(Flotilla.at(List.of(url)).connect()));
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
  public void close() {
    client.close();
  }
}
