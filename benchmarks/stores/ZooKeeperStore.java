import module java.base;

import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper through its asynchronous API, in one session. */
record ZooKeeperStore(ZooKeeper session) implements Store {
  private static final int SESSION_TIMEOUT_MILLIS = 40_000;
  private static final int ANY_VERSION = -1;

  static void main() {
    StoreLoad.serve(servers -> new ZooKeeperStore(new ZooKeeper(String.join(",", servers), SESSION_TIMEOUT_MILLIS, _ -> {})));
  }

  @Override
  public CompletionStage<?> create(String key, byte[] value) {
    CompletableFuture<String> reply = new CompletableFuture<>();
    session.create("/" + key, value, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT,
        (code, _, _, _) -> complete(reply, code == Code.NODEEXISTS.intValue() ? Code.OK.intValue() : code, key), null);
    return reply;
  }

  @Override
  public CompletionStage<?> put(String key, byte[] value) {
    CompletableFuture<String> reply = new CompletableFuture<>();
    session.setData("/" + key, value, ANY_VERSION, (code, _, _, _) -> complete(reply, code, key), null);
    return reply;
  }

  /** Not linearizable: the leader answers a sync without asking a majority whether it still leads. */
  @Override
  public CompletionStage<byte[]> get(String key) {
    CompletableFuture<String> synced = new CompletableFuture<>();
    CompletableFuture<byte[]> read = new CompletableFuture<>();
    // A session keeps its requests in order, so the read need not wait for the reply to the sync.
    session.sync("/" + key, (code, _, _) -> complete(synced, code, key), null);
    session.getData("/" + key, false, (code, _, _, value, _) -> complete(read, code, value), null);
    return synced.thenCompose(_ -> read);
  }

  private static <T> void complete(CompletableFuture<T> reply, int code, T result) {
    if (code == Code.OK.intValue()) {
      reply.complete(result);
    } else {
      reply.completeExceptionally(KeeperException.create(Code.get(code)));
    }
  }

  @Override
  public void close() throws InterruptedException {
    session.close();
  }
}
