package io.flotilla.zookeeper.gateway;

import io.flotilla.port.budget.User;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.zookeeper.gateway.ClientSocket.SaslStep;
import io.flotilla.zookeeper.tree.Caller;
import io.flotilla.zookeeper.tree.DigestForm;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Jute;
import io.flotilla.zookeeper.wire.Request;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.SetSASLResponse;

/** What a connection has proved. No password gets into the tree, or into a log. */
final class Credentials {
  /** The identities travel in each request batch. */
  private static final int MAX_BYTES = 8 * 1024;
  /** The log shows a longer name as cut. */
  private static final int MAX_NAME_LENGTH = ServedRequest.MAX_KEY_LENGTH + 1;
  /** Later digests only count for ACLs. Otherwise one connection could try any number of passwords. */
  private static final int MAX_CHECKED_DIGESTS = 4;
  private static final byte[] NO_BODY = new byte[0];

  /** The result of an {@code auth}, or of a step of SASL. */
  sealed interface Outcome {}

  record Accepted(byte[] body) implements Outcome {}

  record Refused(Refusal.Cause cause) implements Outcome {}

  private final GatewaySettings settings;
  private final ClientSocket socket;
  private final DigestAliases aliases = new DigestAliases();
  private List<Identity> identities;
  /** With the aliases that the tree needs. */
  private Caller caller;
  private Caller withAllAliases;
  private String unprovenUser = "";
  /** A digest with a password from the file proves this user. It never grants the identity of the scheme sasl. */
  private Optional<User> digestUser = Optional.empty();
  private int checkedDigests;

  Credentials(GatewaySettings settings, ClientSocket socket) {
    this.settings = settings;
    this.socket = socket;
    identities = socket.identities();
    updateCallers();
  }

  static byte[] hash(String algorithm, byte[] secret) {
    try {
      return MessageDigest.getInstance(algorithm).digest(secret);
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError("every JDK has " + algorithm, impossible);
    }
  }

  Caller caller() {
    return caller;
  }

  boolean mayRead(List<Acl> acl) {
    return (withAllAliases.permissionsIn(acl) & Acl.READ) != 0;
  }

  /** From now on, the caller has its aliases of these forms. Returns false if it has a placeholder instead of one. */
  boolean useAliases(List<DigestForm> forms) {
    boolean hasAll = aliases.need(forms);
    updateCallers();
    return hasAll;
  }

  User user() {
    return digestUser.orElseGet(() -> settings.userOf(identities));
  }

  boolean isAdmitted() {
    return !settings.requiresAuthentication() || digestUser.isPresent() || has(Identity.SASL) || has(Identity.X509);
  }

  Refusal.Cause whyNotAdmitted() {
    return has(Identity.DIGEST) ? RefusalCauses.WRONG_DIGEST : RefusalCauses.NO_LOGIN;
  }

  /** The proven user, or else the name that the client has given last. Empty if there is neither. */
  String claimedUser() {
    return user() instanceof User.Named(String name) ? name : unprovenUser;
  }

  Outcome onAuth(Request.Auth auth) {
    return switch (auth.scheme()) {
      case Identity.DIGEST -> onDigest(new String(auth.credential(), StandardCharsets.UTF_8));
      case Identity.IP     -> new Accepted(NO_BODY);
      case Identity.X509   -> has(Identity.X509) ? new Accepted(NO_BODY) : new Refused(RefusalCauses.NO_CERTIFICATE);
      default -> new Refused(new Refusal.Cause(Refusal.Kind.UNSUPPORTED,
          "addauth must have the scheme digest, ip or x509, not the scheme " + beforeColon(auth.scheme())));
    };
  }

  /** After {@code addauth user:password} in zkCli, the scheme has the password. */
  private static String beforeColon(String scheme) {
    return scheme.split(":", -1)[0];
  }

  /** A text without a colon is no claimed user, because it could be a password. */
  private Outcome onDigest(String text) {
    int colon = text.indexOf(':');
    unprovenUser = text.substring(0, Math.clamp(colon, 0, MAX_NAME_LENGTH));
    String user = colon < 0 ? text : text.substring(0, colon);
    if (colon >= 0) {
      maybeLogIn(user, text.substring(colon + 1));
    }
    byte[] login = text.getBytes(StandardCharsets.UTF_8);
    aliases.add(user, login);
    return add(new Identity(Identity.DIGEST, DigestAliases.idOf("SHA-1", user, login)), NO_BODY);
  }

  private void maybeLogIn(String name, String password) {
    if (!(user() instanceof User.Named) && checkedDigests < MAX_CHECKED_DIGESTS) {
      checkedDigests++;
      digestUser = socket.maybeLogIn(name, password) ? Optional.of(new User.Named(name)) : Optional.empty();
    }
  }

  Outcome onSasl(Request.Sasl sasl) {
    return switch (socket.sasl(sasl.token())) {
      case SaslStep.Challenge(var challenge) -> new Accepted(bodyOf(challenge));
      case SaslStep.Authenticated(var last, var name) -> add(new Identity(Identity.SASL, name), bodyOfLast(last));
      case SaslStep.Failed(var name, var cause) -> {
        unprovenUser = name;
        yield new Refused(cause);
      }
    };
  }

  /** After Kerberos, the Java client holds back its requests until it gets a token that is null. */
  private static byte[] bodyOfLast(byte[] saslToken) {
    return bodyOf(saslToken.length == 0 ? null : saslToken);
  }

  private static byte[] bodyOf(byte[] saslToken) {
    return new Jute.Writer().write(new SetSASLResponse(saslToken)).take();
  }

  private Outcome add(Identity identity, byte[] body) {
    List<Identity> all = Stream.concat(identities.stream(), Stream.of(identity)).distinct().toList();
    if (all.stream().mapToLong(Identity::sizeBytes).sum() > MAX_BYTES) {
      return new Refused(new Refusal.Cause(Refusal.Kind.LIMIT,
          "the identities of a connection must take at most %s bytes".formatted(MAX_BYTES)));
    }
    identities = all;
    updateCallers();
    return new Accepted(body);
  }

  private void updateCallers() {
    Caller ordinary = new Caller(Stream.concat(identities.stream(), aliases.all()).toList(), false);
    boolean isSuperUser = settings.superUsers().stream().anyMatch(ordinary::is);
    withAllAliases = new Caller(ordinary.identities(), isSuperUser);
    caller = new Caller(Stream.concat(identities.stream(), aliases.needed()).toList(), isSuperUser);
  }

  private boolean has(String scheme) {
    return identities.stream().anyMatch(identity -> identity.scheme().equals(scheme));
  }
}
