package io.flotilla.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.tls.TlsSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A certificate authority for tests. It runs {@code openssl}, so its files are like those of users. */
public record Authority(Path folder) {
  private static final String SIGNED = "-CA ca.pem -CAkey ca.key -CAcreateserial";

  public static Authority create(Path folder) throws IOException, InterruptedException {
    Authority authority = new Authority(Files.createDirectories(folder));
    authority.create("ca", "basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign", "-signkey ca.key");
    return authority;
  }

  /** Writes {@code name.pem} and {@code name.key}. The certificate is also valid for localhost. */
  public TlsSettings issue(String name, String dnsName) throws IOException, InterruptedException {
    create(name, "subjectAltName=DNS:localhost,DNS:" + dnsName, SIGNED);
    return new TlsSettings(folder.resolve(name + ".pem").toString(), folder.resolve(name + ".key").toString(), certificate(), false);
  }

  /** The same for a certificate that expires at once. */
  public TlsSettings issueExpired(String name, String dnsName) throws IOException, InterruptedException {
    TlsSettings files = issue(name, dnsName);
    run("openssl x509 -req -sha256 -in request -extfile extension -out %s.pem -days 0 %s".formatted(name, SIGNED));
    return files;
  }

  public String certificate() {
    return folder.resolve("ca.pem").toString();
  }

  private void create(String name, String extension, String signer) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("extension"), extension);
    run("openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve -nodes -subj /CN=%1$s -keyout %1$s.key -out request"
        .formatted(name));
    run("openssl x509 -req -sha256 -in request -extfile extension -out %s.pem %s".formatted(name, signer));
  }

  /** Runs a command in the authority's folder. */
  public void run(String command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command.split(" ")).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
