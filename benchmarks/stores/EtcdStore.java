import module java.base;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;

/** etcd by gRPC, through jetcd. Its reads are linearizable by default. */
record EtcdStore(Client client, KV kv) implements Store {
  static void main() {
    StoreLoad.serve(urls -> {
      Client client = Client.builder().endpoints(urls.toArray(String[]::new)).build();
      return new EtcdStore(client, client.getKVClient());
    });
  }

  @Override
  public CompletionStage<?> put(String key, byte[] value) {
    return kv.put(ByteSequence.from(Store.bytes(key)), ByteSequence.from(value));
  }

  @Override
  public CompletionStage<byte[]> get(String key) {
    return kv.get(ByteSequence.from(Store.bytes(key))).thenApply(reply -> reply.getKvs().getFirst().getValue().getBytes());
  }

  @Override
  public void close() {
    client.close();
  }
}
