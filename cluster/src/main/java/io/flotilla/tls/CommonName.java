package io.flotilla.tls;

import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** The name that a client proves by its certificate. */
public final class CommonName {
  private CommonName() {}

  /** Empty unless the client has sent a certificate with exactly one common name. */
  public static Optional<String> of(SSLSession tls) {
    try {
      List<String> names = new LdapName(tls.getPeerPrincipal().getName()).getRdns().stream()
          .filter(part -> part.getType().equals("CN")).map(part -> part.getValue().toString()).toList();
      return names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty();
    } catch (SSLPeerUnverifiedException | InvalidNameException _) {
      return Optional.empty();
    }
  }
}
