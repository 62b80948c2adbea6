package io.flotilla.soak.host;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** An authority, one certificate for all nodes, and one for the clients. */
public record Certificates(Path folder) {
  /** The user whose name is in the clients' certificate. */
  static final String CLIENT = "soak";

  /** The certificates are valid from 30 days ago, so a clock that jumps back does not reject them. */
  static Certificates create(Path folder, List<String> addresses, Path faketime) throws IOException, InterruptedException {
    Certificates created = new Certificates(Files.createDirectory(folder));
    List<Object> signed = List.of("-CA", created.authority(), "-CAkey", folder.resolve("ca.key"), "-addext", "basicConstraints=CA:FALSE");
    String names = addresses.stream().collect(Collectors.joining(",IP:", "subjectAltName=DNS:flotilla-node,IP:", ""));
    created.issue("ca", faketime, List.of(), "-addext", "keyUsage=critical,keyCertSign,cRLSign");
    created.issue("node", faketime, signed, "-addext", names);
    created.issue(CLIENT, faketime, signed);
    Files.writeString(created.clientWithKey(), Files.readString(created.clientKey()) + Files.readString(created.client()));
    return created;
  }

  public Path authority() {
    return folder.resolve("ca.pem");
  }

  public Path client() {
    return folder.resolve(CLIENT + ".pem");
  }

  public Path clientKey() {
    return folder.resolve(CLIENT + ".key");
  }

  public Path clientWithKey() {
    return folder.resolve(CLIENT + "-with-key.pem");
  }

  /** A new client that trusts the nodes. */
  public HttpClient httpClient() throws GeneralSecurityException {
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trustManagers(), null);
    return HttpClient.newBuilder().sslContext(tls).version(HttpClient.Version.HTTP_1_1).build();
  }

  public TrustManager[] trustManagers() {
    try (InputStream pem = Files.newInputStream(authority())) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      store.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
      TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return factory.getTrustManagers();
    } catch (IOException | GeneralSecurityException failure) {
      throw new IllegalStateException("cannot read " + authority(), failure);
    }
  }

  private void issue(String name, Path faketime, List<Object> signature, String... extensions) throws IOException, InterruptedException {
    List<Object> command = new ArrayList<>(List.of("env", "LD_PRELOAD=" + faketime, "FAKETIME=-30d", "openssl", "req", "-x509",
        "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "365", "-subj", "/CN=" + name,
        "-keyout", folder.resolve(name + ".key"), "-out", folder.resolve(name + ".pem")));
    command.addAll(signature);
    command.addAll(List.of(extensions));
    Shell.run(command.toArray());
  }
}
