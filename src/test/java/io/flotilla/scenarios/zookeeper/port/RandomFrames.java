package io.flotilla.scenarios.zookeeper.port;

import static io.flotilla.scenarios.zookeeper.port.RawClient.bytesOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.SyncRequest;

/** Seeded requests of every opcode, below {@link #ROOT}. Half of them are damaged, or are random bytes. */
final class RandomFrames {
  static final String ROOT = "/random";

  private static final int[] WRITES = {OpCode.create, OpCode.create2, OpCode.createContainer, OpCode.createTTL, OpCode.delete,
      OpCode.delete, OpCode.setData, OpCode.setACL, OpCode.multi, OpCode.reconfig};
  private static final int[] READS = {OpCode.exists, OpCode.getData, OpCode.getChildren, OpCode.getChildren2, OpCode.getACL,
      OpCode.sync, OpCode.getEphemerals, OpCode.getAllChildrenNumber, OpCode.whoAmI, OpCode.multiRead, OpCode.addWatch,
      OpCode.checkWatches, OpCode.removeWatches, OpCode.setWatches, OpCode.setWatches2, OpCode.ping};
  /** These usually end the connection. */
  private static final int[] ENDINGS = {OpCode.closeSession, OpCode.auth, OpCode.sasl, OpCode.check, OpCode.error, 0, 10, 20, 1_000};
  private static final int[] EDGES = {-1, -2, 0, 1, 1 << 20, Integer.MAX_VALUE, Integer.MIN_VALUE};
  private static final List<Id> IDS = List.of(new Id("auth", ""), new Id("ip", "127.0.0.0/8"), new Id("digest", "a:b"),
      new Id("sasl", "a/b@c"), new Id("x509", "CN=a"));
  private static final MultiHeader END = new MultiHeader(-1, true, -1);

  private final Random random;
  private boolean writes;

  RandomFrames(long seed) {
    random = new Random(seed);
  }

  /** Reads and writes come in bursts, because each change between them costs a round to the leader. */
  byte[] request(RawClient client) {
    writes ^= random.nextInt(50) == 0;
    return request(client, pick(writes ? WRITES : READS));
  }

  /** A request that may end the connection, a frame of random bytes, or bytes that are no frame. */
  byte[] ending(RawClient client) {
    return switch (random.nextInt(4)) {
      case 0  -> noise();
      case 1  -> RawClient.framed(Arrays.copyOf(noise(), random.nextInt(8)));
      default -> request(client, pick(ENDINGS));
    };
  }

  byte[] damagedHandshake() {
    return random.nextInt(4) == 0 ? damaged(RawClient.framed(RawClient.handshake(0))) : RawClient.framed(damaged(RawClient.handshake(0)));
  }

  private byte[] request(RawClient client, int opcode) {
    byte[] body = bodyOf(opcode);
    return client.request(opcode, random.nextBoolean() ? body : damaged(body));
  }

  private byte[] bodyOf(int opcode) {
    return switch (opcode) {
      case OpCode.create, OpCode.create2, OpCode.createContainer -> bytesOf(new CreateRequest(path(), noise(), acl(), flags()));
      case OpCode.createTTL -> bytesOf(new CreateTTLRequest(path(), noise(), acl(), 5, random.nextInt(100)));
      case OpCode.delete    -> bytesOf(new DeleteRequest(path(), version()));
      case OpCode.setData   -> bytesOf(new SetDataRequest(path(), noise(), version()));
      case OpCode.setACL    -> bytesOf(new SetACLRequest(path(), acl(), version()));
      case OpCode.multi     -> bytesOf(part(OpCode.create), new CreateRequest(path(), null, acl(), flags()),
          part(OpCode.check), new CheckVersionRequest(path(), version()), part(OpCode.delete), new DeleteRequest(path(), -1), END);
      case OpCode.multiRead -> bytesOf(part(OpCode.getData), read(), part(OpCode.getChildren), read(), END);
      case OpCode.exists, OpCode.getData, OpCode.getChildren, OpCode.getChildren2 -> bytesOf(read());
      case OpCode.addWatch  -> bytesOf(new AddWatchRequest(path(), random.nextInt(2)));
      case OpCode.checkWatches, OpCode.removeWatches -> bytesOf(new RemoveWatchesRequest(path(), 1 + random.nextInt(5)));
      case OpCode.setWatches, OpCode.setWatches2 ->
          bytesOf(new SetWatches2(random.nextInt(1_000), List.of(path()), List.of(path()), List.of(path()), List.of(), List.of(path())));
      case OpCode.reconfig  -> bytesOf(new ReconfigRequest("", "", "", -1));
      case OpCode.auth      -> bytesOf(new AuthPacket(0, "digest", "user:password".getBytes(UTF_8)));
      case OpCode.sasl      -> bytesOf(new GetSASLRequest(noise()));
      default               -> bytesOf(new SyncRequest(path()));
    };
  }

  private byte[] damaged(byte[] bytes) {
    int at = random.nextInt(bytes.length - 3);
    return switch (random.nextInt(6)) {
      case 0  -> Arrays.copyOf(bytes, at);
      case 1  -> noise();
      case 2  -> ByteBuffer.wrap(bytes).putInt(at, pick(EDGES)).array();
      case 3  -> Arrays.copyOf(bytes, bytes.length + random.nextInt(random.nextInt(100) == 0 ? 50_000 : 10));
      default -> ByteBuffer.wrap(bytes).put(at + random.nextInt(4), (byte) random.nextInt()).array();
    };
  }

  private static MultiHeader part(int opcode) {
    return new MultiHeader(opcode, false, -1);
  }

  private GetDataRequest read() {
    return new GetDataRequest(path(), random.nextBoolean());
  }

  private String path() {
    return ROOT + "/" + random.nextInt(200) + (random.nextBoolean() ? "" : "/" + random.nextInt(3));
  }

  private List<ACL> acl() {
    ACL other = new ACL(random.nextInt(32), IDS.get(random.nextInt(IDS.size())));
    return List.of(other, ZooDefs.Ids.OPEN_ACL_UNSAFE.getFirst());
  }

  /** Persistent sequential znodes would only fill the tree. */
  private int flags() {
    return pick(new int[] {0, 0, 1, 3, 4});
  }

  private int version() {
    return random.nextInt(4) == 0 ? random.nextInt(3) : -1;
  }

  private byte[] noise() {
    byte[] bytes = new byte[random.nextInt(40)];
    random.nextBytes(bytes);
    return bytes;
  }

  private int pick(int[] numbers) {
    return numbers[random.nextInt(numbers.length)];
  }
}
