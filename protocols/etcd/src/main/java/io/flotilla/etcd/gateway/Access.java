package io.flotilla.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds out who makes a call, and what that name may do with etcd's keys. Thread-safe. */
public final class Access {
  /** A permission applies to etcd's keys if its prefix begins with this. */
  public static final String SCHEME = "etcd://";
  /** For a node without access control. */
  public static final Access OFF = new Access(Optional.empty(), InstantSource.fixed(Instant.EPOCH));

  private static final EtcdError NO_NAMES = EtcdError.ofFlotilla(Code.UNAVAILABLE, AccessService.NO_NAMES);

  /** The keys that a caller may use. A range must lie within one span, because a filtered list would look complete. */
  public record Rights(List<KeySpan> readable, List<KeySpan> writable) {
    static final Rights ALL = new Rights(List.of(KeySpan.ALL), List.of(KeySpan.ALL));

    private static Rights of(Permissions permissions) {
      return permissions.admin()
          ? ALL
          : new Rights(spansOf(Stream.concat(permissions.read().stream(), permissions.write().stream())),
          spansOf(permissions.write().stream()));
    }

    private static List<KeySpan> spansOf(Stream<String> prefixes) {
      return prefixes.filter(prefix -> prefix.startsWith(SCHEME))
          .map(prefix -> KeySpan.ofPrefix(prefix.substring(SCHEME.length()).getBytes(UTF_8))).toList();
    }

    void requireRead(KeySpan keys) {
      EtcdError.PERMISSION_DENIED.unless(isWithinOne(readable, keys));
    }

    void requireWrite(KeySpan keys) {
      EtcdError.PERMISSION_DENIED.unless(isWithinOne(writable, keys));
    }

    /** Leases belong to no name, so each name that may write any key may use them. */
    void requireAnyWrite() {
      EtcdError.PERMISSION_DENIED.unless(!writable.isEmpty());
    }

    private static boolean isWithinOne(List<KeySpan> spans, KeySpan keys) {
      for (KeySpan span : spans) {
        if (span.contains(keys)) {
          return true;
        }
      }
      return false;
    }
  }

  private final Optional<Supplier<Optional<AccessList>>> names;
  private final InstantSource wallClock;

  private Access(Optional<Supplier<Optional<AccessList>>> names, InstantSource wallClock) {
    this.names = names;
    this.wallClock = wallClock;
  }

  /** {@code names} returns the node's copy of the access list. */
  public static Access on(Supplier<Optional<AccessList>> names, InstantSource wallClock) {
    return new Access(Optional.of(names), wallClock);
  }

  boolean isOn() {
    return names.isPresent();
  }

  /** Refuses a call without a valid token or certificate. */
  Rights rightsOf(Metadata metadata) {
    if (!isOn()) {
      return Rights.ALL;
    }
    AccessList list = list();
    return Rights.of(list.names().get(nameOf(metadata, list)));
  }

  /** Only with access control. Refuses a call without a valid token or certificate. */
  String nameOf(Metadata metadata) {
    return nameOf(metadata, list());
  }

  private String nameOf(Metadata metadata, AccessList list) {
    String name = metadata.token().isPresent()
        ? nameOf(metadata.token().get(), list).orElseThrow(EtcdError.INVALID_TOKEN::exception)
        : metadata.certificateName().orElseThrow(EtcdError.USER_EMPTY::exception);
    EtcdError.PERMISSION_DENIED.unless(list.names().containsKey(name));
    return name;
  }

  /**
   * The password is one of the name's tokens. It also serves as the token of the later calls, so every node accepts
   * those.
   */
  String authenticate(String name, String password) {
    EtcdError.AUTHENTICATION_OFF.unless(isOn());
    EtcdError.AUTHENTICATION_FAILED.unless(nameOf(password, list()).equals(Optional.of(name)));
    return password;
  }

  private AccessList list() {
    return names.orElseThrow().get().orElseThrow(NO_NAMES::exception);
  }

  private Optional<String> nameOf(String token, AccessList list) {
    return Optional.ofNullable(list.tokens().get(Secrets.hash(token))).filter(known -> known.isValidAt(wallClock.millis()))
        .map(AccessList.Token::name);
  }
}
