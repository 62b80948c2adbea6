package io.flotilla.scenarios.zookeeper.comparison;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/**
 * Turns a frame into a line. Each byte goes into the line, also those after the last field. A frame that ends early
 * says so.
 */
final class RawAnswer {
  private static final Set<Integer> WRITES = Set.of(OpCode.create, OpCode.create2, OpCode.createContainer, OpCode.createTTL,
      OpCode.delete, OpCode.setData, OpCode.setACL, OpCode.multi, OpCode.closeSession);
  private static final Set<Integer> WITHOUT_TREE_ZXID =
      Set.of(OpCode.ping, OpCode.auth, OpCode.sasl, OpCode.reconfig, OpCode.setWatches, OpCode.setWatches2);

  private final ByteBuffer in;
  private final Line line;

  private RawAnswer(byte[] frame, Line line) {
    in = ByteBuffer.wrap(frame);
    this.line = line;
  }

  static Line ofAnswer(int session, Call call, byte[] frame) {
    RawAnswer reader = new RawAnswer(frame, new Line(session, call).note(Coverage.CALL));
    return reader.whole(() -> reader.answer(call));
  }

  static Line ofEvent(int session, byte[] frame) {
    RawAnswer reader = new RawAnswer(frame, new Line(session, "event").note(Coverage.EVENT));
    return reader.whole(reader::event);
  }

  static Line ofHandshake(int session, byte[] sentPassword, byte[] frame) {
    RawAnswer reader = new RawAnswer(frame, new Line(session, "handshake"));
    return reader.whole(() -> reader.handshake(sentPassword));
  }

  /** See {@link Difference#ZXID_IN_OWN_ANSWERS}. */
  static boolean hasTreeZxid(int opcode, int code) {
    return !WITHOUT_TREE_ZXID.contains(opcode) && code != Code.MARSHALLINGERROR.intValue()
        && code != Code.UNIMPLEMENTED.intValue();
  }

  private Line whole(Runnable fields) {
    try {
      fields.run();
    } catch (BufferUnderflowException _) {
      line.add("ENDS EARLY");
    }
    return in.hasRemaining() ? line.add("rest").addData(bytes(in.remaining())) : line;
  }

  private void handshake(byte[] sentPassword) {
    line.add("version", in.getInt(), "timeout", in.getInt(), new Line.SessionId(in.getLong()));
    byte[] password = buffer();
    line.add("password of", password.length);
    if (Arrays.equals(password, new byte[password.length])) {
      line.add("zeros").note("handshake refused");
    } else {
      line.add(Arrays.equals(password, sentPassword) ? "as sent" : "new");
      line.note(in.hasRemaining() ? "handshake with the last byte" : "handshake without the last byte");
    }
  }

  private void event() {
    line.add("xid", in.getInt());
    long zxid = in.getLong();
    line.add(new Line.Written(zxid), "code", in.getInt());
    EventType type = EventType.fromInt(in.getInt());
    line.add(type, "state", in.getInt(), string()).note(Coverage.event(type, zxid));
  }

  private void answer(Call call) {
    line.add("xid", in.getInt());
    long zxid = in.getLong();
    int code = in.getInt();
    line.add("code", code).note(Coverage.answer(call.opcode(), code));
    boolean isSuccess = code == 0 && body(call);
    if (hasTreeZxid(call.opcode(), code)) {
      line.add(isSuccess && WRITES.contains(call.opcode()) ? new Line.Written(zxid) : new Line.Reached(zxid));
    }
  }

  /** Returns false for a {@code multi} that has failed. */
  private boolean body(Call call) {
    if (call.opcode() == OpCode.multi || call.opcode() == OpCode.multiRead) {
      return results(call.parts());
    }
    fields(call.opcode());
    return true;
  }

  private void fields(int opcode) {
    switch (opcode) {
      case OpCode.create, OpCode.sync -> line.add(string());
      case OpCode.create2, OpCode.createContainer, OpCode.createTTL -> line.add(string()).addStat(stat());
      case OpCode.exists, OpCode.setData, OpCode.setACL -> line.addStat(stat());
      case OpCode.getData -> line.addData(buffer()).addStat(stat());
      case OpCode.getACL -> line.addAcl(list(() -> new ACL(in.getInt(), new Id(string(), string())))).addStat(stat());
      case OpCode.getChildren, OpCode.getEphemerals -> line.addSet(list(this::string));
      case OpCode.getChildren2 -> line.addSet(list(this::string)).addStat(stat());
      case OpCode.whoAmI -> line.addSet(list(() -> string() + " " + string()));
      case OpCode.sasl -> line.add(string().replaceAll("(nonce|rspauth)=[^,]*", "$1=random"));
      case OpCode.getAllChildrenNumber, OpCode.addWatch, OpCode.error -> line.add(in.getInt());
      default -> {}
    }
  }

  private boolean results(List<Call> parts) {
    boolean isSuccess = true;
    for (int i = 0; ; i++) {
      int type = in.getInt();
      byte done = in.get();
      int code = in.getInt();
      line.add("| type", type, "done", done, "code", code);
      if (done != 0) {
        return isSuccess;
      }
      fields(type);
      isSuccess &= type != OpCode.error;
      if (i < parts.size() && (type != OpCode.error || code != 0)) {
        line.note(Coverage.part(parts.get(i).opcode(), code));
      }
    }
  }

  private Stat stat() {
    return new Stat(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getInt(), in.getInt(), in.getInt(),
        in.getLong(), in.getInt(), in.getInt(), in.getLong());
  }

  private <T> List<T> list(Supplier<T> element) {
    int count = in.getInt();
    line.add("count", count);
    List<T> elements = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      elements.add(element.get());
    }
    return elements;
  }

  /** One character for each byte, so that no decoder hides a difference. */
  private String string() {
    byte[] bytes = buffer();
    return bytes == null ? "(null)" : new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private byte[] buffer() {
    int length = in.getInt();
    return length == -1 ? null : bytes(length);
  }

  private byte[] bytes(int length) {
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
