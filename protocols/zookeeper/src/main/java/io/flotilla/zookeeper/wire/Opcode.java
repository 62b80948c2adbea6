package io.flotilla.zookeeper.wire;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The types of requests, with their numbers in a request's header. */
public enum Opcode {
  CREATE(1), DELETE(2), EXISTS(3), GET_DATA(4), SET_DATA(5), GET_ACL(6), SET_ACL(7), GET_CHILDREN(8), SYNC(9), PING(11),
  GET_CHILDREN2(12), CHECK(13), MULTI(14), CREATE2(15), RECONFIG(16), CHECK_WATCHES(17), REMOVE_WATCHES(18),
  CREATE_CONTAINER(19), CREATE_TTL(21), MULTI_READ(22), AUTH(100), SET_WATCHES(101), SASL(102), GET_EPHEMERALS(103),
  GET_ALL_CHILDREN_NUMBER(104), SET_WATCHES2(105), ADD_WATCH(106), WHO_AM_I(107), CLOSE_SESSION(-11);

  /** An unmodifiable map would search through these consecutive keys, several times for each request. */
  private static final Map<Integer, Opcode> BY_NUMBER =
      Arrays.stream(values()).collect(Collectors.toMap(Opcode::number, opcode -> opcode));

  private final int number;
  private final String title;

  Opcode(int number) {
    this.number = number;
    title = Pattern.compile("_(acl|ttl|.)").matcher(name().toLowerCase(Locale.ROOT))
        .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
  }

  public static Optional<Opcode> of(int number) {
    return Optional.ofNullable(BY_NUMBER.get(number));
  }

  /** ZooKeeper's spelling, such as {@code setData} or {@code getACL}. */
  public String title() {
    return title;
  }

  public int number() {
    return number;
  }
}
