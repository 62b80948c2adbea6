import module java.base;

import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.CliOptions;
import com.alipay.sofa.jraft.rpc.impl.cli.CliClientServiceImpl;
import com.alipay.sofa.jraft.util.Endpoint;

/** Sends requests to a {@link JRaftServer} through JRaft's own RPC client. */
record JRaftStore(CliClientServiceImpl client, Endpoint leader) implements Store {
  private static final int TIMEOUT_MILLIS = 10_000;

  static void main() {
    StoreLoad.serve(addresses -> {
      CliClientServiceImpl client = new CliClientServiceImpl();
      client.init(new CliOptions());
      return new JRaftStore(client, JRaftUtils.getEndPoint(addresses.getFirst()));
    });
  }

  @Override
  public CompletionStage<?> put(String key, byte[] value) {
    return send(new JRaftRequest(key, value));
  }

  @Override
  public CompletionStage<byte[]> get(String key) {
    return send(new JRaftRequest(key, new byte[0]));
  }

  private CompletionStage<byte[]> send(JRaftRequest request) {
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    try {
      client.getRpcClient().invokeAsync(leader, request.encode(), (reply, failure) -> {
        if (reply instanceof byte[] value) {
          result.complete(value);
        } else {
          result.completeExceptionally(failure != null ? failure : new IllegalStateException("refused: " + reply));
        }
      }, TIMEOUT_MILLIS);
    } catch (InterruptedException | RemotingException failure) {
      result.completeExceptionally(failure);
    }
    return result;
  }

  @Override
  public void close() {
    client.shutdown();
  }
}
