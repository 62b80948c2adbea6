import module java.base;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;

/** etcd by gRPC, through jetcd. Its reads are linearizable by default. */
record EtcdStore(Client client, KV kv) implements Store {
  static void main() {
    StoreLoad.serve(url -> {
      Client client = Client.builder().endpoints(url).build();
      return new EtcdStore(client, client.getKVClient());
    });
  }

  @Override
  public CompletionStage<?> put(String key, byte[] value) {
    return kv.put(ByteSequence.from(key, StandardCharsets.US_ASCII), ByteSequence.from(value));
  }

  @Override
  public CompletionStage<byte[]> get(String key) {
    return kv.get(ByteSequence.from(key, StandardCharsets.US_ASCII)).thenApply(reply -> reply.getKvs().getFirst().getValue().getBytes());
  }

  @Override
  public void close() {
    client.close();
  }
}
