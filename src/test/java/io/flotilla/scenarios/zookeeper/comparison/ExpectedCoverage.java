package io.flotilla.scenarios.zookeeper.comparison;

import io.flotilla.zookeeper.wire.Opcode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The facts that the seeds of a test must prove together. Otherwise a change of the scripts could leave a part
 * uncompared.
 */
final class ExpectedCoverage {
  private static final int MARSHALLING_ERROR = -5;
  private static final int BAD_ARGUMENTS = -8;
  private static final Set<Opcode> MULTI_PARTS = Set.of(Opcode.CREATE, Opcode.CREATE2, Opcode.CREATE_CONTAINER,
      Opcode.CREATE_TTL, Opcode.DELETE, Opcode.SET_DATA, Opcode.CHECK, Opcode.GET_DATA, Opcode.GET_CHILDREN);
  /** The Java client has no method for these, or no callback. */
  private static final Set<Opcode> ONLY_RAW = Set.of(Opcode.PING, Opcode.AUTH, Opcode.SASL, Opcode.RECONFIG,
      Opcode.SET_WATCHES, Opcode.SET_WATCHES2, Opcode.CLOSE_SESSION);
  private static final List<String> EVENTS = Stream.of("event ", "missed ")
      .flatMap(kind -> Stream.of("NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged").map(kind::concat))
      .toList();
  private static final List<String> SCHEMES =
      Stream.of("world", "ip", "digest", "sasl", "x509").map(Coverage::scheme).toList();
  private static final List<String> WATCHES = List.of(
      "DATA NodeCreated", "DATA NodeDataChanged", "DATA NodeDeleted", "DATA DataWatchRemoved",
      "CHILDREN NodeChildrenChanged", "CHILDREN NodeDeleted", "CHILDREN ChildWatchRemoved",
      "PERSISTENT NodeCreated", "PERSISTENT NodeDataChanged", "PERSISTENT NodeDeleted", "PERSISTENT NodeChildrenChanged",
      "PERSISTENT PersistentWatchRemoved",
      "RECURSIVE NodeCreated", "RECURSIVE NodeDataChanged", "RECURSIVE NodeDeleted", "RECURSIVE PersistentWatchRemoved");

  private ExpectedCoverage() {}

  /** A new opcode does not compile until it has its row. */
  private static List<Integer> codesOf(Opcode opcode) {
    return switch (opcode) {
      case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> List.of(0, -5, -8, -114, -101, -102, -110, -108);
      case DELETE                                        -> List.of(0, -5, -8, -101, -102, -103, -111);
      case SET_DATA, CHECK                               -> List.of(0, -5, -8, -101, -102, -103);
      case SET_ACL                                       -> List.of(0, -5, -8, -114, -101, -102, -103);
      case EXISTS                                        -> List.of(0, -5, -8, -101, -102);
      case GET_DATA, GET_ACL, GET_CHILDREN, GET_CHILDREN2, GET_ALL_CHILDREN_NUMBER -> List.of(0, -5, -101, -102);
      case CHECK_WATCHES, REMOVE_WATCHES                 -> List.of(0, -5, -121);
      case MULTI, MULTI_READ, ADD_WATCH                  -> List.of(0, -5);
      case AUTH, SASL                                    -> List.of(0, -115);
      case RECONFIG                                      -> List.of(-123);
      case SYNC, PING, GET_EPHEMERALS, WHO_AM_I, SET_WATCHES, SET_WATCHES2, CLOSE_SESSION -> List.of(0);
    };
  }

  static List<String> ofRawFrames() {
    List<String> facts = common(Arrays.asList(Opcode.values()), Set.of());
    facts.addAll(List.of("CHECK -6", "UNKNOWN -6", "handshake with the last byte", "handshake without the last byte",
        "handshake refused"));
    return facts;
  }

  /** The client itself refuses what would give -5 or -8. */
  static List<String> ofJavaClient() {
    List<Opcode> opcodes = Arrays.stream(Opcode.values()).filter(opcode -> !ONLY_RAW.contains(opcode)).toList();
    List<String> facts = common(opcodes, Set.of(MARSHALLING_ERROR, BAD_ARGUMENTS));
    facts.addAll(WATCHES);
    facts.addAll(List.of("DELETE -8", "chroot"));
    return facts;
  }

  private static List<String> common(List<Opcode> opcodes, Set<Integer> impossibleCodes) {
    List<String> facts = new ArrayList<>(EVENTS);
    facts.addAll(SCHEMES);
    for (Opcode opcode : opcodes) {
      codesOf(opcode).stream().filter(code -> !impossibleCodes.contains(code))
          .forEach(code -> facts.addAll(factsOf(opcode, code)));
    }
    return facts;
  }

  /** {@code check} occurs only inside a {@code multi}, so there it needs each code. The other parts need one failure. */
  private static List<String> factsOf(Opcode opcode, int code) {
    String answer = Coverage.answer(opcode.number(), code);
    String part = Coverage.part(opcode.number(), code);
    if (opcode == Opcode.CHECK) {
      return code == MARSHALLING_ERROR ? List.of() : List.of(part);
    }
    return MULTI_PARTS.contains(opcode) && (code == 0 || code == -101) ? List.of(answer, part) : List.of(answer);
  }
}
