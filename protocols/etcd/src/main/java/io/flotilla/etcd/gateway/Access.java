package io.flotilla.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.traffic.Refusal;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds out who makes a call, and what that name may do with etcd's keys. Thread-safe. */
public final class Access {
  /** A permission applies to etcd's keys if its prefix begins with this. */
  public static final String SCHEME = "etcd://";
  /** For a node without access control. */
  public static final Access OFF = new Access(Optional.empty());

  private static final EtcdError TOO_MANY_FAILURES = EtcdError.refusal(Code.RESOURCE_EXHAUSTED, Refusal.Kind.CREDENTIALS,
      "too many wrong tokens from this address; try again in a minute");
  private static final EtcdError NO_NAMES = EtcdError.ofFlotilla(Code.UNAVAILABLE, AccessService.NO_NAMES);

  /** The keys that a caller may use. A range must lie within one span, because a filtered list would look complete. */
  public record Rights(List<KeySpan> readable, List<KeySpan> writable) {
    static final Rights ALL = new Rights(List.of(KeySpan.ALL), List.of(KeySpan.ALL));

    static Rights of(Permissions permissions) {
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

    boolean mayWriteAll() {
      return isWithinOne(writable, KeySpan.ALL);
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

  private record Control(Supplier<Optional<AccessList>> names, InstantSource wallClock, Audit audit) {}

  private final Optional<Control> control;

  private Access(Optional<Control> control) {
    this.control = control;
  }

  /** {@code names} returns the node's copy of the access list. */
  public static Access on(Supplier<Optional<AccessList>> names, InstantSource wallClock, Audit audit) {
    return new Access(Optional.of(new Control(names, wallClock, audit)));
  }

  boolean isOn() {
    return control.isPresent();
  }

  /** True after a start, until the node has read the access list. */
  boolean lacksUsers() {
    return isOn() && control.get().names().get().isEmpty();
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
    if (!list.names().containsKey(name)) {
      String reason = "the certificate's common name '%s' is not a user".formatted(name);
      throw EtcdError.PERMISSION_DENIED.dueTo(Refusal.Kind.CREDENTIALS, reason, "").exception();
    }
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

  /** Refuses the call unless its name has the permission. Otherwise the audit log gets the call when it ends. */
  void admitOperator(Call call, Predicate<Permissions> isEnough) {
    if (isOn()) {
      AccessList list = list();
      EtcdError.PERMISSION_DENIED.unless(isEnough.test(list.names().get(nameOf(call.metadata, list))));
      Audit.Event begun = eventOf(call.metadata, call.method.grpcPath(), Code.OK);
      call.onEnd(code -> audit().onAdministered(new Audit.Event(begun.address(), begun.name(), begun.tokenId(), begun.request(), code)));
    }
  }

  /** For a request that is not a call. */
  void admitAnyName(Metadata metadata, String request) {
    try {
      Rights _ = rightsOf(metadata);
    } catch (EtcdException refused) {
      throw onFailed(metadata, request, refused.error()).exception();
    }
  }

  /** Gives a refusal to the audit log. Returns the error for the client. */
  EtcdError onFailed(Call call, EtcdError error) {
    return onFailed(call.metadata, call.method.grpcPath(), error);
  }

  private EtcdError onFailed(Metadata metadata, String request, EtcdError error) {
    boolean isWrongToken = error.equals(EtcdError.INVALID_TOKEN) || error.equals(EtcdError.AUTHENTICATION_FAILED);
    boolean hasNoName = isWrongToken || error.equals(EtcdError.USER_EMPTY);
    if (!isOn() || !(hasNoName || error.equals(EtcdError.PERMISSION_DENIED))) {
      return error;
    }
    boolean isThrottled = isWrongToken && audit().onWrongToken(metadata.address());
    Code code = isThrottled ? TOO_MANY_FAILURES.code() : hasNoName ? Code.UNAUTHENTICATED : Code.PERMISSION_DENIED;
    audit().onRefused(hasNoName ? new Audit.Event(metadata.address(), "", "", request, code) : eventOf(metadata, request, code));
    return isThrottled ? TOO_MANY_FAILURES : error;
  }

  private Audit.Event eventOf(Metadata metadata, String request, Code code) {
    Optional<AccessList.Token> token = metadata.token().flatMap(secret -> tokenOf(secret, list()));
    String name = token.map(AccessList.Token::name).or(metadata::certificateName).orElse("");
    return new Audit.Event(metadata.address(), name, token.map(AccessList.Token::id).orElse(""), request, code);
  }

  private Audit audit() {
    return control.orElseThrow().audit();
  }

  private AccessList list() {
    return control.orElseThrow().names().get().orElseThrow(NO_NAMES::exception);
  }

  private Optional<String> nameOf(String token, AccessList list) {
    return tokenOf(token, list).map(AccessList.Token::name);
  }

  private Optional<AccessList.Token> tokenOf(String secret, AccessList list) {
    long nowMillis = control.orElseThrow().wallClock().millis();
    return Optional.ofNullable(list.tokens().get(Secrets.hash(secret))).filter(known -> known.isValidAt(nowMillis));
  }
}
