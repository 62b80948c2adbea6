package io.flotilla.zookeeper.wire;

import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.MultiHeader;

/** Makes the bodies of requests. */
public final class Bodies {
  public static final List<ACL> OPEN = List.of(new ACL(Acl.ALL, new Id("world", "anyone")));

  private Bodies() {}

  public record Part(Opcode opcode, Record request) {}

  public static byte[] of(Record request) {
    return new Jute.Writer().write(request).take();
  }

  public static byte[] multi(List<Part> parts) {
    Jute.Writer out = new Jute.Writer();
    parts.forEach(part -> out.write(new MultiHeader(part.opcode().number(), false, -1)).write(part.request()));
    return out.write(new MultiHeader(-1, true, -1)).take();
  }
}
