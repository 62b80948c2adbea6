import module java.base;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;

/**
 * A replicated map on SOFAJRaft, with the library's defaults: the log is in RocksDB with fsync, reads use ReadIndex, and there are no
 * snapshots. A reply is a byte array, or the text of an error. The arguments are this server's address, all addresses, and a folder.
 */
final class JRaftServer extends StateMachineAdapter implements RpcProcessor<byte[]> {
  private static final byte[] NOTHING = {};

  private final Map<String, byte[]> values = new ConcurrentHashMap<>();
  private final PeerId self;
  private volatile Node node;

  private JRaftServer(PeerId self) {
    this.self = self;
  }

  static void main(String[] arguments) throws InterruptedException {
    new JRaftServer(JRaftUtils.getPeerId(arguments[0])).start(arguments[1], arguments[2]);
    Thread.currentThread().join();
  }

  private void start(String members, String folder) {
    NodeOptions options = new NodeOptions();
    options.setInitialConf(JRaftUtils.getConfiguration(members));
    options.setFsm(this);
    options.setLogUri(folder + "/log");
    options.setRaftMetaUri(folder + "/meta");
    // The same server as that of RaftRpcServerFactory, which would listen on all interfaces.
    RpcServer rpc = new BoltRpcServer(new com.alipay.remoting.rpc.RpcServer(self.getIp(), self.getPort(), true));
    RaftRpcServerFactory.addRaftRequestProcessors(rpc);
    rpc.registerProcessor(this);
    node = new RaftGroupService("bench", self, options, rpc).start();
  }

  /** benchmarks/run finds the leader by this line. */
  @Override
  public void onLeaderStart(long term) {
    IO.println("leader " + term + " " + self);
  }

  @Override
  public String interest() {
    return byte[].class.getName();
  }

  @Override
  public void handleRequest(RpcContext caller, byte[] encoded) {
    JRaftRequest request = JRaftRequest.decode(ByteBuffer.wrap(encoded));
    if (request.value().length > 0) {
      node.apply(new Task(ByteBuffer.wrap(encoded), status -> reply(caller, status, NOTHING)));
      return;
    }
    node.readIndex(NOTHING, new ReadIndexClosure() {
      @Override
      public void run(Status status, long readIndex, byte[] context) {
        reply(caller, status, values.getOrDefault(request.key(), NOTHING));
      }
    });
  }

  @Override
  public void onApply(Iterator entries) {
    for (; entries.hasNext(); entries.next()) {
      JRaftRequest write = JRaftRequest.decode(entries.getData().duplicate());
      values.put(write.key(), write.value());
      if (entries.done() != null) {
        entries.done().run(Status.OK());
      }
    }
  }

  private static void reply(RpcContext caller, Status status, byte[] value) {
    caller.sendResponse(status.isOk() ? value : status.toString());
  }
}
