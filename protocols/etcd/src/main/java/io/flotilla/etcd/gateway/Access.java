package io.flotilla.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.cluster.access.Users;
import io.flotilla.cluster.access.Users.Identity;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.traffic.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds out who makes a call, and what that name may do with etcd's keys. Thread-safe. */
public final class Access {
  /** A permission applies to etcd's keys if its prefix begins with this. */
  public static final String SCHEME = "etcd://";

  private static final String TOKEN_START = "flotilla_";
  private static final EtcdError NEEDS_TOKEN = EtcdError.refusal(Code.PERMISSION_DENIED, Refusal.Kind.PERMISSION,
      "needs an administrator's token; log in as the user local, with the file access-token in the node's data folder as the password");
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

    boolean mayReadAll() {
      return isWithinOne(readable, KeySpan.ALL);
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

  private final Users users;
  private final Audit audit;
  /** Those of a caller without a credential. Empty with access control. */
  private final Optional<Rights> anonymousRights;

  public Access(Users users, Audit audit) {
    this.users = users;
    this.audit = audit;
    anonymousRights = users.anonymous().map(anonymous -> Rights.of(anonymous.permissions()));
  }

  /** Whether each call needs a credential. */
  boolean isOn() {
    return anonymousRights.isEmpty();
  }

  /** True until the node has read the access list, unless the call's credential needs none. */
  boolean lacksUsersFor(Call call) {
    return users.lacksListFor(call.password.isEmpty() ? call.metadata.token() : call.password.filter(text -> text.startsWith(TOKEN_START)));
  }

  /** Refuses a wrong token, and with access control a call without a valid token or certificate. */
  Rights rightsOf(Metadata metadata) {
    return metadata.token().isEmpty() && !isOn() ? anonymousRights.orElseThrow() : Rights.of(identityOf(metadata).permissions());
  }

  /** Refuses the same calls. Without access control, the name is empty unless the caller has sent a user's token. */
  String nameOf(Metadata metadata) {
    return identityOf(metadata).name();
  }

  private Identity identityOf(Metadata metadata) {
    if (metadata.token().isPresent()) {
      return ofToken(metadata.token().get()).orElseThrow(EtcdError.INVALID_TOKEN::exception);
    }
    if (!isOn()) {
      return users.anonymous().orElseThrow();
    }
    NO_NAMES.unless(!users.lacksList());
    String name = metadata.certificateName().orElseThrow(EtcdError.USER_EMPTY::exception);
    return users.ofCertificate(name).orElseThrow(() -> EtcdError.PERMISSION_DENIED
        .dueTo(Refusal.Kind.CREDENTIALS, "the certificate's common name '%s' is not a user".formatted(name), "").exception());
  }

  private Optional<Identity> ofToken(String token) {
    Optional<Identity> identity = users.ofToken(Secrets.hash(token));
    NO_NAMES.unless(identity.isPresent() || !users.lacksList());
    return identity;
  }

  /**
   * The password is one of the name's tokens. It also serves as the token of the later calls, so every node accepts
   * those. Without access control, a password that is no token gets the answer of an etcd without authentication.
   */
  String authenticate(String name, String password) {
    EtcdError.AUTHENTICATION_OFF.unless(isOn() || password.startsWith(TOKEN_START));
    Optional<String> owner = ofToken(password).map(user -> user.tokenId().equals(Users.LOCAL) ? Users.LOCAL : user.name());
    EtcdError.AUTHENTICATION_FAILED.unless(owner.equals(Optional.of(name)));
    return password;
  }

  /** Refuses the call unless its caller has the permission. Otherwise the audit log gets the call when it ends. */
  void admitOperator(Call call, Predicate<Permissions> isEnough) {
    Identity caller = identityOf(call.metadata);
    (caller.isAnonymous() ? NEEDS_TOKEN : EtcdError.PERMISSION_DENIED).unless(isEnough.test(caller.permissions()));
    call.onEnd(code ->
        audit.onAdministered(new Audit.Event(call.metadata.address(), caller.name(), caller.tokenId(), call.method.grpcPath(), code)));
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
    if (!(hasNoName || error.equals(EtcdError.PERMISSION_DENIED) || error.equals(NEEDS_TOKEN))) {
      return error;
    }
    boolean isThrottled = isWrongToken && audit.onWrongToken(metadata.address());
    Code code = isThrottled ? TOO_MANY_FAILURES.code() : hasNoName ? Code.UNAUTHENTICATED : Code.PERMISSION_DENIED;
    audit.onRefused(hasNoName ? new Audit.Event(metadata.address(), "", "", request, code) : eventOf(metadata, request, code));
    return isThrottled ? TOO_MANY_FAILURES : error;
  }

  private Audit.Event eventOf(Metadata metadata, String request, Code code) {
    Optional<Identity> user = metadata.token().map(Secrets::hash).flatMap(users::ofToken);
    String name = user.map(Identity::name).or(metadata::certificateName).orElse("");
    return new Audit.Event(metadata.address(), name, user.map(Identity::tokenId).orElse(""), request, code);
  }
}
