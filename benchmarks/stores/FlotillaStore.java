import module java.base;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.client.KvClients;

/** Flotilla through its cluster client. */
record FlotillaStore(KvClient client) implements Store {
  static void main() {
    StoreLoad.serve(contacts -> new FlotillaStore(KvClients.connect(contacts, ConfigFactory.load())));
  }

  @Override
  public CompletionStage<?> put(String key, byte[] value) {
    return execute(new KvRequest.Put(new Key(Store.bytes(key)), value, KvRequest.Condition.ALWAYS), KvReply.Written.class);
  }

  @Override
  public CompletionStage<byte[]> get(String key) {
    return execute(new KvRequest.Get(new Key(Store.bytes(key)), KvRequest.Consistency.LINEARIZABLE), KvReply.Found.class)
        .thenApply(KvReply.Found::value);
  }

  @Override
  public CompletionStage<?> add(String key) {
    return execute(new KvRequest.Add(new Key(Store.bytes(key)), 1), KvReply.Found.class);
  }

  private <T> CompletionStage<T> execute(KvRequest request, Class<T> success) {
    return client.execute(request).thenApply(reply -> {
      if (!success.isInstance(reply)) {
        throw new IllegalStateException(reply.toString());
      }
      return success.cast(reply);
    });
  }

  @Override
  public void close() {
    client.close();
  }
}
