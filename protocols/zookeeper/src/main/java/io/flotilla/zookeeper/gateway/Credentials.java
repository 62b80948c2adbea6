package io.flotilla.zookeeper.gateway;

import io.flotilla.port.budget.User;
import io.flotilla.zookeeper.gateway.ClientSocket.SaslStep;
import io.flotilla.zookeeper.tree.Caller;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Jute;
import io.flotilla.zookeeper.wire.Request;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.SetSASLResponse;

/** What a connection has proved. No password gets beyond this class. */
final class Credentials {
  /** The identities travel in each request batch. */
  private static final int MAX_BYTES = 8 * 1024;

  private final GatewaySettings settings;
  private final ClientSocket socket;
  private Caller caller;

  Credentials(GatewaySettings settings, ClientSocket socket) {
    this.settings = settings;
    this.socket = socket;
    caller = callerOf(socket.identities());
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

  User user() {
    return settings.userOf(caller.identities());
  }

  /** A digest does not count, because any password is accepted. */
  boolean isAdmitted() {
    return !settings.requiresAuthentication() || has(Identity.SASL) || has(Identity.X509);
  }

  /** Returns the body of the answer, or empty if the request has failed. */
  Optional<byte[]> onAuth(Request.Auth auth) {
    boolean isAccepted = switch (auth.scheme()) {
      case Identity.DIGEST -> add(digestOf(auth.credential()));
      case Identity.IP, Identity.X509 -> has(auth.scheme());
      default -> false;
    };
    return isAccepted ? Optional.of(new byte[0]) : Optional.empty();
  }

  /** The same for a step of SASL. */
  Optional<byte[]> onSasl(Request.Sasl sasl) {
    Optional<byte[]> token = switch (socket.sasl(sasl.token())) {
      case SaslStep.Challenge(var challenge) -> Optional.of(challenge);
      case SaslStep.Authenticated(var last, var name) -> add(new Identity(Identity.SASL, name)) ? Optional.of(last) : Optional.empty();
      case SaslStep.Failed _ -> Optional.empty();
    };
    return token.map(bytes -> new Jute.Writer().write(new SetSASLResponse(bytes)).take());
  }

  private static Identity digestOf(byte[] credential) {
    String text = new String(credential, StandardCharsets.UTF_8);
    int colon = text.indexOf(':');
    String user = colon < 0 ? text : text.substring(0, colon);
    byte[] hash = hash("SHA-1", text.getBytes(StandardCharsets.UTF_8));
    return new Identity(Identity.DIGEST, user + ":" + Base64.getEncoder().encodeToString(hash));
  }

  private boolean add(Identity identity) {
    List<Identity> all = Stream.concat(caller.identities().stream(), Stream.of(identity)).distinct().toList();
    boolean fits = all.stream().mapToLong(Identity::sizeBytes).sum() <= MAX_BYTES;
    if (fits) {
      caller = callerOf(all);
    }
    return fits;
  }

  private Caller callerOf(List<Identity> identities) {
    Caller ordinary = new Caller(identities, false);
    return new Caller(identities, settings.superUsers().stream().anyMatch(ordinary::is));
  }

  private boolean has(String scheme) {
    return caller.identities().stream().anyMatch(identity -> identity.scheme().equals(scheme));
  }
}
