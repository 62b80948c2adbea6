package io.flotilla.soak.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.PutResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.soak.host.Certificates;
import io.grpc.netty.GrpcSslContexts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** etcd's keys, through jetcd. */
record EtcdStore(Client client) implements Store {
  private static final int PORT = 2379;
  /** Short, because a call that is given up keeps its connection. So a paused node finds calls that have begun after its successor's writes. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  static Client connect(Route route) throws SSLException {
    return clientBuilder(route).build();
  }

  static ClientBuilder clientBuilder(Route route) throws SSLException {
    Certificates certificates = route.credentials().certificates();
    return Client.builder().endpoints(route.endpoints("https://", PORT).toArray(String[]::new))
        .sslContext(GrpcSslContexts.forClient().trustManager(certificates.authority().toFile())
            .keyManager(certificates.client().toFile(), certificates.clientKey().toFile()).build())
        .authority("flotilla-node")
        // Otherwise a call could be sent long after the soak has given it up.
        .waitForReady(false).retryMaxAttempts(0)
        .keepaliveTime(Duration.ofSeconds(10)).keepaliveTimeout(Duration.ofSeconds(10));
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  static <T> T await(CompletableFuture<T> call) throws Exception {
    return call.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public Outcome get(String key) throws Exception {
    List<KeyValue> found = await(client.getKVClient().get(bytes(key))).getKvs();
    return found.isEmpty()
        ? new Outcome.Absent()
        : new Outcome.Found(Values.textOf(found.getFirst().getValue().getBytes()), versionOf(found));
  }

  @Override
  public Outcome put(String key, String value) throws Exception {
    PutResponse response = await(client.getKVClient().put(bytes(key), padded(value), PutOption.builder().withPrevKV().build()));
    return new Outcome.Written(response.hasPrevKv() ? response.getPrevKv().getVersion() + 1 : 1);
  }

  @Override
  public Outcome putIfVersion(String key, String value, long version) throws Exception {
    TxnResponse response = await(client.getKVClient().txn().If(new Cmp(bytes(key), Cmp.Op.EQUAL, CmpTarget.version(version)))
        .Then(Op.put(bytes(key), padded(value), PutOption.DEFAULT)).Else(Op.get(bytes(key), GetOption.DEFAULT)).commit());
    return response.isSucceeded()
        ? new Outcome.Written(version + 1)
        : new Outcome.VersionDiffers(versionOf(response.getGetResponses().getFirst().getKvs()));
  }

  @Override
  public void close() {
    client.close();
  }

  private static ByteSequence padded(String value) {
    return ByteSequence.from(Values.of(value));
  }

  private static long versionOf(List<KeyValue> found) {
    return found.isEmpty() ? 0 : found.getFirst().getVersion();
  }
}
