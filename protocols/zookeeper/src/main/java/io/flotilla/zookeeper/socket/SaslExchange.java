package io.flotilla.zookeeper.socket;

import io.flotilla.traffic.Refusal;
import io.flotilla.zookeeper.gateway.ClientSocket.SaslStep;
import io.flotilla.zookeeper.gateway.RefusalCauses;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's side of DIGEST-MD5 (RFC 2831) for one connection. It passes the tokens of Kerberos to a {@link KerberosExchange}. */
final class SaslExchange {
  private static final Logger LOG = LoggerFactory.getLogger(SaslExchange.class);
  /** All of ZooKeeper's clients put these two into their digest. */
  private static final String PROTOCOL = "zookeeper";
  private static final String SERVER = "zk-sasl-md5";
  /** A Kerberos client begins with this byte (RFC 2743 §3.1). ZooKeeper's protocol does not name the mechanism. */
  private static final byte GSSAPI_TAG = 0x60;

  private final SaslUsers users;
  private final Optional<Kerberos> kerberos;
  /** Only while a ticket is being checked. */
  private Optional<KerberosExchange> ticket = Optional.empty();
  /** Only during an exchange, so that an idle connection stays small. */
  private Optional<SaslServer> server = Optional.empty();
  /** Present once the client's token has been decoded. */
  private Optional<String> claimedUser = Optional.empty();
  private boolean isPasswordRight;

  SaslExchange(SaslUsers users, Optional<Kerberos> kerberos) {
    this.users = users;
    this.kerberos = kerberos;
  }

  SaslStep next(byte[] token) {
    boolean beginsKerberos = server.isEmpty() && token.length > 0 && token[0] == GSSAPI_TAG;
    return beginsKerberos || ticket.isPresent() ? nextOfKerberos(token) : nextOfDigest(token);
  }

  private SaslStep nextOfKerberos(byte[] token) {
    if (kerberos.isEmpty()) {
      return new SaslStep.Failed("", RefusalCauses.KERBEROS_IS_OFF);
    }
    KerberosExchange current = ticket.orElseGet(() -> new KerberosExchange(kerberos.get()));
    SaslStep step = current.next(token);
    ticket = step instanceof SaslStep.Challenge ? Optional.of(current) : Optional.empty();
    return step;
  }

  private SaslStep nextOfDigest(byte[] token) {
    if (users.isEmpty()) {
      return new SaslStep.Failed("", RefusalCauses.SASL_IS_OFF);
    }
    claimedUser = Optional.empty();
    isPasswordRight = false;
    try {
      SaslServer current = server.isPresent() ? server.get() : Sasl.createSaslServer("DIGEST-MD5", PROTOCOL, SERVER, Map.of(), this::answer);
      byte[] reply = Objects.requireNonNullElse(current.evaluateResponse(token), new byte[0]);
      server = current.isComplete() ? Optional.empty() : Optional.of(current);
      return current.isComplete() ? new SaslStep.Authenticated(reply, current.getAuthorizationID()) : new SaslStep.Challenge(reply);
    } catch (SaslException | RuntimeException failure) { // The JDK reports some malformed tokens by unchecked exceptions.
      LOG.debug("SASL has failed: {}", failure.toString());
      server = Optional.empty();
      return new SaslStep.Failed(claimedUser.orElse(""), whyFailed());
    }
  }

  /** The JDK has only one exception, so its callbacks show how far the check has come. */
  private Refusal.Cause whyFailed() {
    if (claimedUser.isEmpty()) {
      return RefusalCauses.NOT_DIGEST_MD5;
    }
    if (isPasswordRight) {
      return RefusalCauses.OTHER_SASL_USER;
    }
    return claimedUser.flatMap(users::passwordOf).isPresent() ? RefusalCauses.WRONG_SASL_PASSWORD : RefusalCauses.UNKNOWN_SASL_USER;
  }

  /** The JDK asks for the name and its password in one call. An unknown name gets no password, and fails. */
  private void answer(Callback[] callbacks) throws UnsupportedCallbackException {
    for (Callback callback : callbacks) {
      switch (callback) {
        case RealmCallback realm    -> realm.setText(realm.getDefaultText());
        case NameCallback name      -> claimedUser = Optional.of(name.getDefaultName());
        case PasswordCallback asked -> claimedUser.flatMap(users::passwordOf).map(String::toCharArray).ifPresent(asked::setPassword);
        case AuthorizeCallback who  -> authorize(who);
        default                     -> throw new UnsupportedCallbackException(callback);
      }
    }
  }

  private void authorize(AuthorizeCallback who) {
    isPasswordRight = true;
    who.setAuthorized(who.getAuthenticationID().equals(who.getAuthorizationID()));
  }
}
