package io.flotilla.zookeeper.gateway;

import static io.flotilla.traffic.Refusal.Kind.CREDENTIALS;
import static io.flotilla.traffic.Refusal.Kind.LIMIT;
import static io.flotilla.traffic.Refusal.Kind.UNSUPPORTED;

import io.flotilla.traffic.Refusal;
import java.util.Optional;

/** Why the port refuses a client, in words for the node's log. {@link RequestRefusals} has the causes that name a request. */
public final class RefusalCauses {
  static final String MAX_FRAME_SIZE = "flotilla.zookeeper.max-frame-size";
  static final String MAX_BYTES_IN_FLIGHT = "flotilla.zookeeper.max-bytes-in-flight";
  private static final String SASL_USERS = "flotilla.zookeeper.sasl-users";
  private static final String KERBEROS = "flotilla.zookeeper.kerberos";

  public static final Refusal.Cause SASL_IS_OFF =
      new Refusal.Cause(UNSUPPORTED, "the client uses SASL, but this node has no SASL users", SASL_USERS);
  public static final Refusal.Cause NOT_DIGEST_MD5 =
      new Refusal.Cause(UNSUPPORTED, "the SASL token is neither valid DIGEST-MD5 nor Kerberos");
  public static final Refusal.Cause KERBEROS_IS_OFF =
      new Refusal.Cause(UNSUPPORTED, "the client uses Kerberos, but this node has no keytab", KERBEROS + ".keytab");
  public static final Refusal.Cause UNMAPPED_PRINCIPAL =
      new Refusal.Cause(CREDENTIALS, "no rule maps the Kerberos principal to a short name", KERBEROS + ".auth-to-local");
  public static final Refusal.Cause UNKNOWN_SASL_USER =
      new Refusal.Cause(CREDENTIALS, "the SASL user is not in the file, which is read at startup", SASL_USERS);
  public static final Refusal.Cause WRONG_SASL_PASSWORD = new Refusal.Cause(CREDENTIALS, "the SASL password is wrong", SASL_USERS);
  public static final Refusal.Cause OTHER_SASL_USER =
      new Refusal.Cause(UNSUPPORTED, "the SASL authorization id must be the user's own name");
  public static final Refusal.Cause TLS_IS_OFF =
      new Refusal.Cause(UNSUPPORTED, "the client uses TLS, but this port does not", "flotilla.zookeeper.tls.certificate");
  public static final Refusal.Cause OTHER_PROTOCOL = new Refusal.Cause(UNSUPPORTED, "the client's bytes are not ZooKeeper's protocol");

  static final Refusal.Cause NO_LOGIN =
      new Refusal.Cause(CREDENTIALS, "the client has not authenticated; it needs SASL, a digest or a certificate", SASL_USERS);
  static final Refusal.Cause WRONG_DIGEST = new Refusal.Cause(CREDENTIALS,
      "the client has only a digest, whose name and password are not in the file", SASL_USERS);
  static final Refusal.Cause NO_CERTIFICATE = new Refusal.Cause(CREDENTIALS,
      "the client asks for the scheme x509, but has presented no certificate", "flotilla.zookeeper.tls.client-ca");
  static final Refusal.Cause NO_ALIAS = new Refusal.Cause(LIMIT,
      "an ACL has a digest of this user that is not of SHA-1, so the login must have at most %s bytes, and be among the connection's first ones"
          .formatted(DigestAliases.MAX_LOGIN_BYTES));
  static final Refusal.Cause GROUP_IS_FULL = new Refusal.Cause(LIMIT,
      "the group %s is full; delete znodes, or give its nodes more heap or disk space".formatted(TreeClient.GROUP),
      "flotilla.raft.max-state-size");

  private RefusalCauses() {}

  public static Refusal.Cause ofLargeFrame(int bytes) {
    return new Refusal.Cause(LIMIT, "a request of %s bytes is too large".formatted(bytes), MAX_FRAME_SIZE);
  }

  /** {@code problem} must not quote the client's bytes. */
  public static Refusal.Cause ofTicket(String problem) {
    return new Refusal.Cause(CREDENTIALS, "the Kerberos ticket is refused: " + problem, KERBEROS + ".keytab");
  }

  public static Refusal.Cause ofWord(String word) {
    return new Refusal.Cause(UNSUPPORTED, "the four-letter word %s is not supported".formatted(word));
  }

  /** Empty if this end of a connection is no refusal, or if it has a more exact cause that is reported before. */
  public static Optional<Refusal.Cause> of(CloseReason reason) {
    return switch (reason) {
      case TOO_MANY_CONNECTIONS -> limit("the node has too many connections", "flotilla.zookeeper.max-connections");
      case TOO_MANY_SESSIONS -> limit("the cluster has too many sessions", "flotilla.zookeeper.max-sessions");
      case TOO_MANY_WATCHES -> limit("the node has too many watches", "flotilla.zookeeper.max-watches");
      case SLOW_READER -> limit("the client reads its responses and events too slowly", MAX_BYTES_IN_FLIGHT);
      case SLOW_WRITER -> limit("the client has stalled inside a request, while others wait for its memory", MAX_BYTES_IN_FLIGHT);
      case THROTTLED -> limit("a request has waited too long for admission; send fewer at once", "flotilla.admission.enabled");
      case BAD_FRAME -> Optional.of(OTHER_PROTOCOL);
      case IMPORTING -> Optional.of(
          new Refusal.Cause(UNSUPPORTED, "an import or restore has closed the tree; to abort it, run: flotilla zk give-up"));
      case NOT_AUTHENTICATED, UNKNOWN_OPCODE, RESPONSE_TOO_LARGE -> Optional.empty();
      case DISCONNECTED, SESSION_CLOSED, FOUR_LETTER_WORD, SESSION_LOST, SILENT, NO_ANSWER, FEED_LOST, NODE_STOPPING -> Optional.empty();
    };
  }

  private static Optional<Refusal.Cause> limit(String reason, String setting) {
    return Optional.of(new Refusal.Cause(LIMIT, reason, setting));
  }
}
