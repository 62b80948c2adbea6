package io.flotilla.scenarios.zookeeper.comparison;

import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** The paths, versions, data and ACLs of one seed. All its znodes lie below one base. Most values fit the present tree. */
final class RandomValues {
  static final List<String> CREDENTIALS = List.of("alice:secret", "bob:pass:word", "no password", ":ünï");
  /**
   * The name of all random containers. They get no children, because they would then end at a moment that no script
   * controls.
   */
  static final String CONTAINER = "box";
  /** A child of the base that no random call sees. It keeps the base from being deleted. */
  static final String ANCHOR = "anchor";

  private static final List<String> NAMES = List.of("a", "a", "b", "b", "ab", "a.b", "...", "ü 水", "a0000000001");
  private static final List<String> INVALID_ENDS =
      List.of("/", "//a", "/.", "/..", "/./a", "/a\0", "/\0", "\0", "\0a", "/\u0001", "/\u007f", "/\u009f", "/\ue000",
          "/\ufff0", "/😀");
  private static final List<String> INVALID_PATHS = List.of("a", "a/b", "//", "//a", "/.", "\0");
  /** The root is missing, because the seeds that run at the same time change it. */
  private static final List<String> BUILT_IN = List.of("/zookeeper", "/zookeeper/quota", "/zookeeper/config");
  private static final List<Id> IDS = List.of(Ids.ANYONE_ID_UNSAFE, Ids.AUTH_IDS, new Id("auth", "ignored"),
      digestOf(CREDENTIALS.get(0)), digestOf(CREDENTIALS.get(1)), digestOf("alice:wrong"), new Id("sasl", Server.SASL_USER),
      new Id("ip", "127.0.0.1"), new Id("ip", "127.0.0.0/9"), new Id("ip", "127.128.0.0/9"),
      new Id("x509", "CN=dave,O=Example"));
  /** Some are valid, and some are not. */
  static final List<Id> ODD_IDS = Stream.of(
      ids("world", "everyone", ""), ids("super", ""), ids("nonsense", "a"), ids("", ""), ids("WORLD", "anyone"),
      ids("digest", "alice", "a:b:c", ":b", "a:", "a:b:", "a::b", ":", ""),
      ids("sasl", "", "a/b", "a@B", "a/b@C", "a@b@c", "a/b/c@D", "a@b/c"),
      ids("x509", "", "dave", "CN=", "cn=dave, o=Example"),
      ids("ip", "", "localhost", "127.1", "1.2.3.4.5", "256.0.0.1", "127.000.000.001", "1.2.3.4/0", "1.2.3.4/32",
          "1.2.3.4/33", "1.2.3.4/", "1.2.3.4/-1", "1.2.3.4/8/8", "::", "::1", "::/0", "::1/128", "::1/129", "fe80::1%1",
          "[::1]", "1:2:3:4:5:6:7:8", "1:2:3:4:5:6:7::", "1:2:3:4::5:6:7:8", "1::2::3", "12345::", "::12345", "::00001",
          "::ffff:127.0.0.1", "::ffff:7f00:1", "::ffff:7f00:1/104"))
      .flatMap(List::stream).toList();

  private final Random random;
  private final RealZooKeeper reference;
  private final String base;
  private final Input input;
  private List<String> existing = List.of();

  /** What a seed may send. */
  enum Input {
    /** All that ZooKeeper's client accepts. */
    VALID,
    /** Likewise, but each ACL lets all clients read. See {@link Difference#MISSED_EVENTS_NEED_READ}. */
    READABLE,
    /** Also what only raw frames can carry. */
    ANY
  }

  RandomValues(Random random, RealZooKeeper reference, String base, Input input) {
    this.random = random;
    this.reference = reference;
    this.base = base;
    this.input = input;
  }

  private static List<Id> ids(String scheme, String... ids) {
    return Arrays.stream(ids).map(id -> new Id(scheme, id)).toList();
  }

  private static Id digestOf(String credential) {
    try {
      return new Id("digest", DigestAuthenticationProvider.generateDigest(credential));
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError(impossible);
    }
  }

  void lookAtTree() {
    existing = reference.descendants(base).stream().filter(path -> !path.startsWith(base + "/" + ANCHOR)).toList();
  }

  boolean percent(int chance) {
    return random.nextInt(100) < chance;
  }

  /** Whether to send something that ZooKeeper's client would refuse. */
  boolean odd(int chance) {
    return input == Input.ANY && percent(chance);
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  /** A path for a write. It is never the base, whose ACL must stay open. */
  String path() {
    return odd(8) ? invalidPath() : validPath();
  }

  private String validPath() {
    return existing.isEmpty() || percent(20) ? parent() + "/" + oneOf(NAMES) : oneOf(existing);
  }

  String pathToRead() {
    if (percent(20)) {
      return percent(70) ? base : oneOf(BUILT_IN);
    }
    return path();
  }

  String pathToDelete() {
    return percent(6) ? oneOf(BUILT_IN) : path();
  }

  String pathToCreate(boolean isContainer) {
    if (odd(6)) {
      return invalidPath();
    }
    List<String> taken = existing.stream().filter(path -> path.endsWith("/" + CONTAINER) == isContainer).toList();
    if (!taken.isEmpty() && percent(12)) {
      return oneOf(taken);
    }
    String parent = percent(10) ? parent() + "/" + oneOf(NAMES) : parent();
    return parent + "/" + (isContainer ? CONTAINER : oneOf(NAMES));
  }

  /** Few paths, so that calls about watches meet. */
  String pathToWatch() {
    return percent(60) ? oneOf(List.of(base, base + "/a", base + "/b")) : pathToRead();
  }

  /** See {@link Difference#MISSED_EVENTS_NEED_READ}. */
  List<String> publicPaths() {
    return Stream.generate(() -> percent(25) ? base : validPath()).limit(below(5)).filter(reference::isMissingOrPublic)
        .toList();
  }

  String prefix() {
    if (odd(25)) {
      return oneOf(Arrays.asList(null, "", " ", " / ", base + "/", " " + base, "a"));
    }
    return oneOf(List.of("/", base, base + "/a", validPath()));
  }

  private String parent() {
    List<String> parents = existing.stream().filter(path -> !path.endsWith("/" + CONTAINER)).toList();
    return parents.isEmpty() || percent(35) ? base : oneOf(parents);
  }

  private String invalidPath() {
    return percent(30) ? oneOf(INVALID_PATHS) : parent() + oneOf(INVALID_ENDS);
  }

  int version(String path, ToIntFunction<Stat> field) {
    int present = reference.stat(path).map(field::applyAsInt).orElse(0);
    return oneOf(List.of(-1, -1, -1, -1, present, present, present, present, present + 1, -2));
  }

  /** May be null. */
  byte[] data() {
    if (percent(15)) {
      return null;
    }
    byte[] data = new byte[below(6)];
    random.nextBytes(data);
    return data;
  }

  List<ACL> acl() {
    List<ACL> acl = new ArrayList<>();
    if (odd(4)) {
      return percent(30) ? acl : List.of(new ACL(Perms.ALL, oneOf(List.of(new Id("auth", null), new Id(null, null)))));
    }
    if (percent(55)) {
      acl.addAll(Ids.OPEN_ACL_UNSAFE);
      return acl;
    }
    for (int entries = 1 + below(3); entries > 0; entries--) {
      acl.add(new ACL(percent(40) ? Perms.ALL : below(2 * Perms.ALL) - 1, oneOf(percent(20) ? ODD_IDS : IDS)));
    }
    if (percent(15)) {
      acl.add(acl.getFirst());
    }
    if (input == Input.READABLE) {
      acl.addAll(Ids.READ_ACL_UNSAFE);
    }
    return acl;
  }
}
