package io.flotilla.zookeeper.socket;

import io.flotilla.text.Printable;
import io.flotilla.traffic.Refusal;
import io.flotilla.zookeeper.gateway.ClientSocket.SaslStep;
import io.flotilla.zookeeper.gateway.RefusalCauses;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's side of one login with GSSAPI (RFC 4752). */
final class KerberosExchange {
  private static final Logger LOG = LoggerFactory.getLogger(KerberosExchange.class);
  /** By words in the JDK's messages. The messages themselves may quote the client's bytes. */
  private static final List<Map.Entry<String, String>> PROBLEMS = List.of(
      Map.entry("Ticket expired", "it has expired"),
      Map.entry("Ticket not yet valid", "it is not valid yet"),
      Map.entry("Clock skew", "the clocks of the client and this node differ too much"),
      Map.entry("replay", "the request repeats an earlier one"));
  private static final String OTHER_PROBLEM = "it is malformed, or is for another principal or key version";
  /** Active Directory's tokens have at most 65,535 bytes. */
  private static final int MAX_TOKEN_BYTES = 64 * 1024;
  /** The JDK's parser takes quadratic time for nested values whose length is this byte. A real token has it only by chance. */
  private static final byte INDEFINITE_LENGTH = (byte) 0x80;
  private static final int MAX_INDEFINITE_LENGTHS = 1024;

  private final Kerberos kerberos;
  private Optional<SaslServer> server = Optional.empty();
  /** Empty until the ticket has been accepted. */
  private String principal = "";
  private Optional<Refusal.Cause> refusal = Optional.empty();

  KerberosExchange(Kerberos kerberos) {
    this.kerberos = kerberos;
  }

  SaslStep next(byte[] token) {
    if (!isQuickToParse(token)) {
      return new SaslStep.Failed(principal, RefusalCauses.ofTicket("it is too large or too deeply nested"));
    }
    try {
      SaslServer current = server.isPresent() ? server.get() : kerberos.newServer(this::answer);
      server = Optional.of(current);
      byte[] reply = Objects.requireNonNullElse(current.evaluateResponse(token), new byte[0]);
      return current.isComplete() ? new SaslStep.Authenticated(reply, current.getAuthorizationID()) : new SaslStep.Challenge(reply);
    } catch (SaslException | RuntimeException failure) { // The JDK reports some malformed tokens by unchecked exceptions.
      LOG.debug("Kerberos has failed: {}", Printable.line(failure.toString()));
      return new SaslStep.Failed(principal, refusal.orElseGet(() -> RefusalCauses.ofTicket(problemOf(failure))));
    }
  }

  private static boolean isQuickToParse(byte[] token) {
    return token.length <= MAX_TOKEN_BYTES
        && IntStream.range(0, token.length).filter(index -> token[index] == INDEFINITE_LENGTH).count() <= MAX_INDEFINITE_LENGTHS;
  }

  private static String problemOf(Exception failure) {
    return PROBLEMS.stream().filter(problem -> failure.toString().contains(problem.getKey())).map(Map.Entry::getValue)
        .findFirst().orElse(OTHER_PROBLEM);
  }

  private void answer(Callback[] callbacks) throws UnsupportedCallbackException {
    for (Callback callback : callbacks) {
      if (!(callback instanceof AuthorizeCallback who)) {
        throw new UnsupportedCallbackException(callback);
      }
      authorize(who);
    }
  }

  private void authorize(AuthorizeCallback who) {
    principal = who.getAuthenticationID();
    Optional<String> name = kerberos.names().nameOf(principal);
    if (!principal.equals(who.getAuthorizationID())) {
      refusal = Optional.of(RefusalCauses.OTHER_SASL_USER);
    } else if (name.isEmpty()) {
      refusal = Optional.of(RefusalCauses.UNMAPPED_PRINCIPAL);
    } else {
      who.setAuthorized(true);
      who.setAuthorizedID(name.get());
    }
  }
}
