package io.flotilla.scenarios.zookeeper.comparison;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;

/**
 * A request, in ZooKeeper's own records.
 *
 * @param parts those of a {@code multi} or {@code multiRead}
 * @param extraBytes zero bytes after the body. A negative number cuts the body
 */
record Call(int opcode, Optional<Record> fields, List<Call> parts, int extraBytes) {
  /** Its answer follows all events of earlier writes. */
  static final Call SYNC = of(OpCode.sync, new SyncRequest("/"));

  static Call of(int opcode) {
    return multi(opcode, List.of());
  }

  static Call of(int opcode, Record fields) {
    return new Call(opcode, Optional.of(fields), List.of(), 0);
  }

  static Call multi(int opcode, List<Call> parts) {
    return new Call(opcode, Optional.empty(), parts, 0);
  }

  static Call auth(String scheme, String credential) {
    return of(OpCode.auth, new AuthPacket(0, scheme, credential.getBytes(StandardCharsets.UTF_8)));
  }

  static Call create(String path, CreateMode mode) {
    int opcode = mode.isContainer() ? OpCode.createContainer : OpCode.create2;
    return of(opcode, new CreateRequest(path, null, Ids.OPEN_ACL_UNSAFE, mode.toFlag()));
  }

  static Call createWithTtl(String path, long ttlMillis) {
    return of(OpCode.createTTL,
        new CreateTTLRequest(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL.toFlag(), ttlMillis));
  }

  static Call setData(String path) {
    return of(OpCode.setData, new SetDataRequest(path, new byte[] {1}, -1));
  }

  static Call delete(String path) {
    return of(OpCode.delete, new DeleteRequest(path, -1));
  }

  Call withExtraBytes(int bytes) {
    return new Call(opcode, fields, parts, bytes);
  }

  Call withFields(Record next) {
    return new Call(opcode, Optional.of(next), parts, extraBytes);
  }

  byte[] body() {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    fields.ifPresent(record -> body.writeBytes(bytesOf(record)));
    for (Call part : parts) {
      body.writeBytes(bytesOf(new MultiHeader(part.opcode, false, -1)));
      body.writeBytes(part.body());
    }
    if (opcode == OpCode.multi || opcode == OpCode.multiRead) {
      body.writeBytes(bytesOf(new MultiHeader(-1, true, -1)));
    }
    return Arrays.copyOf(body.toByteArray(), Math.max(0, body.size() + extraBytes));
  }

  static byte[] bytesOf(Record record) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      record.serialize(BinaryOutputArchive.getArchive(bytes), "");
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  @Override
  public String toString() {
    String text = fields.map(record -> record.toString().strip()).orElse(parts.isEmpty() ? "" : parts.toString());
    return "%s(%s)%s".formatted(Coverage.nameOf(opcode), text, extraBytes == 0 ? "" : " %+d bytes".formatted(extraBytes));
  }
}
