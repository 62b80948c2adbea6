package io.flotilla.zookeeper.socket;

import io.flotilla.zookeeper.gateway.ClientSocket.SaslStep;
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

/** The server's side of DIGEST-MD5 (RFC 2831) for one connection. */
final class SaslExchange {
  private static final Logger LOG = LoggerFactory.getLogger(SaslExchange.class);
  /** All of ZooKeeper's clients put these two into their digest. */
  private static final String PROTOCOL = "zookeeper";
  private static final String SERVER = "zk-sasl-md5";

  private final SaslUsers users;
  /** Only during an exchange, so that an idle connection stays small. */
  private Optional<SaslServer> server = Optional.empty();

  SaslExchange(SaslUsers users) {
    this.users = users;
  }

  SaslStep next(byte[] token) {
    if (users.isEmpty()) {
      return new SaslStep.Failed();
    }
    try {
      SaslServer current = server.isPresent() ? server.get() : Sasl.createSaslServer("DIGEST-MD5", PROTOCOL, SERVER, Map.of(), this::answer);
      byte[] reply = Objects.requireNonNullElse(current.evaluateResponse(token), new byte[0]);
      server = current.isComplete() ? Optional.empty() : Optional.of(current);
      return current.isComplete() ? new SaslStep.Authenticated(reply, current.getAuthorizationID()) : new SaslStep.Challenge(reply);
    } catch (SaslException | RuntimeException failure) { // The JDK reports some malformed tokens by unchecked exceptions.
      LOG.debug("SASL has failed: {}", failure.toString());
      server = Optional.empty();
      return new SaslStep.Failed();
    }
  }

  /** The JDK asks for the name and its password in one call. An unknown name gets no password, and fails. */
  private void answer(Callback[] callbacks) throws UnsupportedCallbackException {
    Optional<String> password = Optional.empty();
    for (Callback callback : callbacks) {
      switch (callback) {
        case RealmCallback realm    -> realm.setText(realm.getDefaultText());
        case NameCallback name      -> password = users.passwordOf(name.getDefaultName());
        case PasswordCallback asked -> password.map(String::toCharArray).ifPresent(asked::setPassword);
        case AuthorizeCallback who  -> who.setAuthorized(who.getAuthenticationID().equals(who.getAuthorizationID()));
        default                     -> throw new UnsupportedCallbackException(callback);
      }
    }
  }
}
