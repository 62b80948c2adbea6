package io.flotilla.zookeeper.socket;

import com.typesafe.config.Config;
import io.flotilla.settings.SettingsReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.kerberos.KerberosKey;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * The keys of a node's principal. They are read once, so a login waits for no disk. A node only decrypts its clients' tickets, and
 * never contacts the KDC. It is not a record, so that no log can show a key. Thread-safe.
 */
public final class Kerberos {
  private static final Pattern SERVICE_PRINCIPAL = Pattern.compile("([^/@\\s]+)/[^/@\\s]+(@[^/@\\s]+)?");
  private static final String KEYTAB = "keytab";
  private static final String PRINCIPAL = "principal";
  private static final String RULES = "auth-to-local";

  private final Subject subject;
  private final String service;
  private final PrincipalNames names;

  private Kerberos(Subject subject, String service, PrincipalNames names) {
    this.subject = subject;
    this.service = service;
    this.names = names;
  }

  /** Empty if the block has neither a keytab nor a principal. Throws an {@link IllegalArgumentException} that names a wrong setting. */
  public static Optional<Kerberos> from(Config root, String blockName) {
    SettingsReader block = SettingsReader.ofBlock(root, blockName);
    if (block.anyText(KEYTAB).isEmpty() && block.anyText(PRINCIPAL).isEmpty()) {
      return Optional.empty();
    }
    Matcher parts = SERVICE_PRINCIPAL.matcher(block.anyText(PRINCIPAL));
    if (!parts.matches()) {
      throw new IllegalArgumentException("%s.%s = %s: must be SERVICE/HOST@REALM, such as zookeeper/n1.example.com@EXAMPLE.COM"
          .formatted(blockName, PRINCIPAL, block.anyText(PRINCIPAL)));
    }
    KerberosPrincipal principal = principalOf(parts.group(), blockName);
    PrincipalNames names = new PrincipalNames(PrincipalNames.rulesIn(blockName + "." + RULES, block.text(RULES)), principal.getRealm(),
        block.isOn("remove-host"), block.isOn("remove-realm"));
    Subject subject = subjectOf(principal, block.path(KEYTAB), blockName);
    Kerberos kerberos = new Kerberos(subject, parts.group(1), names);
    try {
      kerberos.newServer(_ -> {}).dispose();
    } catch (SaslException unusable) {
      throw new IllegalArgumentException("%s: this JVM cannot accept tickets: %s".formatted(blockName, unusable), unusable);
    }
    return Optional.of(kerberos);
  }

  /** As in ZooKeeper's JAAS file, a name without a realm gets the JVM's default one. */
  private static KerberosPrincipal principalOf(String name, String blockName) {
    try {
      return new KerberosPrincipal(name);
    } catch (IllegalArgumentException unusable) {
      throw new IllegalArgumentException("%s.%s = %s: must end with a valid @REALM, unless krb5.conf has a default_realm"
          .formatted(blockName, PRINCIPAL, name), unusable);
    }
  }

  /** The JDK takes a missing or malformed file for an empty one. */
  private static Subject subjectOf(KerberosPrincipal principal, Path keytab, String blockName) {
    if (!Files.isRegularFile(keytab) || !Files.isReadable(keytab)) {
      throw new IllegalArgumentException("%s.%s = %s: must be a readable file".formatted(blockName, KEYTAB, keytab));
    }
    List<KerberosKey> keys = List.of(KeyTab.getInstance(principal, keytab.toFile()).getKeys(principal));
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("%s.%s = %s: must be a keytab with an AES key of %s; 'klist -ke FILE' lists its keys"
          .formatted(blockName, KEYTAB, keytab, principal));
    }
    return new Subject(true, Set.of(principal), Set.of(), Set.copyOf(keys));
  }

  /** The server has no host name, which the JDK would look up in DNS. It has only the keys of one principal. */
  SaslServer newServer(CallbackHandler callbacks) throws SaslException {
    SaslServer server;
    try {
      server = Subject.callAs(subject, () -> Sasl.createSaslServer("GSSAPI", service, null, Map.of(), callbacks));
    } catch (CompletionException wrapped) {
      throw new SaslException("no server for GSSAPI", wrapped.getCause());
    }
    if (server == null) {
      throw new SaslException("the module jdk.security.jgss is missing");
    }
    return server;
  }

  PrincipalNames names() {
    return names;
  }
}
