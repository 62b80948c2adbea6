import module java.base;

import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.*;

/** The rows of ZooKeeper's protocol. A session runs on the caller's thread, because the Java client's threads would slow down a local read. */
final class ZoneZooKeeper {
  static final List<ZoneRow> ROWS = List.of(
      row("put", "`setData`", ZoneZooKeeper::put),
      row("get", "`getData`", ZoneZooKeeper::get),
      row("pipeline", "50 writes and 50 reads, alternating and pipelined", ZoneZooKeeper::pipeline),
      row("lock", "lock and unlock", ZoneZooKeeper::lock));

  private static final int PORT_BASE = 27510;
  private static final int SESSION_MILLIS = 30_000;
  private static final int ANY_VERSION = -1;
  private static final int PAIRS = 50;

  private interface Load {
    void play(ZoneZooKeeper session) throws Exception;
  }

  private final ZoneRun run;
  private final DataInputStream in;
  private final DataOutputStream out;
  private final byte[] value = ZoneRow.randomBytes(ZoneRow.VALUE_BYTES);
  private final String path;
  private int sentXid;
  private int answeredXid;
  private int version;

  private ZoneZooKeeper(ZoneRun run) throws IOException {
    this.run = run;
    Socket socket = run.connect(PORT_BASE + run.host);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1 << 16));
    writeFrame(new ConnectRequest(0, 0, SESSION_MILLIS, 0, new byte[16], false));
    readFrame();
    path = create("/row", CreateMode.PERSISTENT_SEQUENTIAL);
  }

  static boolean leads(int host) throws IOException {
    try (Socket socket = ZoneRun.open(host, PORT_BASE + host)) {
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).contains("Mode: leader");
    }
  }

  private static ZoneRow row(String name, String title, Load load) {
    return new ZoneRow("zookeeper-" + name, "ZooKeeper: " + title, run -> {
      ZoneZooKeeper session = new ZoneZooKeeper(run);
      load.play(session);
      session.close();
    });
  }

  private void put() throws Exception {
    run.repeat(() -> run.time(() -> sendWrite().awaitWrite()));
  }

  private void get() throws Exception {
    run.repeat(() -> run.time(() -> sendRead().awaitRead()));
  }

  private void pipeline() throws Exception {
    run.repeat(() -> run.time(() -> {
      for (int i = 0; i < PAIRS; i++) {
        sendWrite().sendRead();
      }
      for (int i = 0; i < PAIRS; i++) {
        awaitWrite().awaitRead();
      }
      return this;
    }));
  }

  /** The four requests of a new Lock of kazoo that has no contender. */
  private void lock() throws Exception {
    run.repeat(() -> run.time(() -> {
      send(OpCode.exists, new ExistsRequest(path, false)).reply();
      String own = create(path + "/lock", CreateMode.EPHEMERAL_SEQUENTIAL);
      var contenders = decode(send(OpCode.getChildren, new GetChildrenRequest(path, false)).reply(), new GetChildrenResponse());
      ZoneRow.expect("the list of contenders", List.of(own.substring(path.length() + 1)), contenders.getChildren());
      return send(OpCode.delete, new DeleteRequest(own, ANY_VERSION)).reply();
    }));
  }

  private ZoneZooKeeper sendWrite() throws IOException {
    return send(OpCode.setData, new SetDataRequest(path, value, ANY_VERSION));
  }

  private ZoneZooKeeper awaitWrite() throws IOException {
    ZoneRow.expect("the written version", ++version, decode(reply(), new SetDataResponse()).getStat().getVersion());
    return this;
  }

  private ZoneZooKeeper sendRead() throws IOException {
    return send(OpCode.getData, new GetDataRequest(path, false));
  }

  private ZoneZooKeeper awaitRead() throws IOException {
    GetDataResponse response = decode(reply(), new GetDataResponse());
    ZoneRow.expect("the read version", version, response.getStat().getVersion());
    ZoneRow.expect("the value", value, response.getData());
    return this;
  }

  private String create(String prefix, CreateMode mode) throws IOException {
    send(OpCode.create, new CreateRequest(prefix, value, Ids.OPEN_ACL_UNSAFE, mode.toFlag()));
    return decode(reply(), new CreateResponse()).getPath();
  }

  /** Otherwise the session would expire during a later measurement. */
  private void close() throws IOException {
    writeFrame(new RequestHeader(++sentXid, OpCode.closeSession));
    reply();
  }

  private ZoneZooKeeper send(int type, Record request) throws IOException {
    writeFrame(new RequestHeader(++sentXid, type), request);
    return this;
  }

  private BinaryInputArchive reply() throws IOException {
    BinaryInputArchive frame = readFrame();
    ReplyHeader header = decode(frame, new ReplyHeader());
    ZoneRow.expect("the error code", 0, header.getErr());
    ZoneRow.expect("the xid", ++answeredXid, header.getXid());
    return frame;
  }

  private void writeFrame(Record... records) throws IOException {
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    for (Record record : records) {
      record.serialize(BinaryOutputArchive.getArchive(frame), "");
    }
    out.writeInt(frame.size());
    frame.writeTo(out);
  }

  private BinaryInputArchive readFrame() throws IOException {
    out.flush();
    return BinaryInputArchive.getArchive(new ByteArrayInputStream(in.readNBytes(in.readInt())));
  }

  private static <T extends Record> T decode(BinaryInputArchive frame, T record) throws IOException {
    record.deserialize(frame, "");
    return record;
  }
}
