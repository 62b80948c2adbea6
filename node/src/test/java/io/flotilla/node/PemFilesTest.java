package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.flotilla.testing.Authority;
import io.flotilla.tls.CertificateExpiry;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** PEM files as {@code openssl} and editors write them. */
class PemFilesTest {
  @TempDir
  private Path folder;

  private Path file(String name) {
    return folder.resolve(name);
  }

  /** A certificate for ten days, and its key in the traditional form. */
  private void create(String algorithm) throws Exception {
    String version = new ProcessBuilder("openssl", "version").start().inputReader().readLine();
    assumeTrue(version.startsWith("OpenSSL"), "needs OpenSSL, not LibreSSL");
    Authority openssl = new Authority(folder);
    openssl.run("openssl req -x509 -days 10 -nodes -subj /CN=eva -keyout modern.key -out eva.pem -newkey " + algorithm);
    openssl.run("openssl pkey -traditional -in modern.key -out eva.key");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256", "ec -pkeyopt ec_paramgen_curve:P-521"})
  void oneFileMayHaveATraditionalKeyAndTheCertificateInAnyEncoding(String algorithm) throws Exception {
    create(algorithm);
    String both = "Bag Attributes: é\n" + Files.readString(file("eva.key")) + Files.readString(file("eva.pem"));
    assertThat(both).containsPattern("BEGIN (RSA|EC) PRIVATE KEY");

    for (Charset charset : List.of(StandardCharsets.ISO_8859_1, StandardCharsets.UTF_16)) {
      String path = Files.writeString(file("both.pem"), both.replace("\n", "\r\n"), charset).toString();

      assertThat(new TlsFiles(new TlsSettings(path, path, path, false)).context()).isNotNull();
    }
  }

  @Test
  void randomDamageIsRefusedByNameOrDoesNoHarm() throws Exception {
    create("ec -pkeyopt ec_paramgen_curve:P-256");
    byte[] whole = (Files.readString(file("eva.key")) + Files.readString(file("eva.pem"))).getBytes(StandardCharsets.US_ASCII);
    Random random = new Random(1);
    int refused = 0;
    for (int run = 0; run < 200; run++) {
      byte[] bytes = Arrays.copyOf(whole, random.nextBoolean() ? whole.length : 1 + random.nextInt(whole.length));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(128);
      String path = Files.write(file("damaged.pem"), bytes).toString();
      try {
        assertThat(new TlsFiles(new TlsSettings(path, path, "", false)).context()).isNotNull();
      } catch (IllegalArgumentException refusal) {
        assertThat(refusal).hasMessageContaining(path);
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(100);
  }

  @Test
  void theLogWarnsBeforeACertificateExpiresAndReportsWhenItHas() throws Exception {
    create("ec -pkeyopt ec_paramgen_curve:P-256");
    CertificateExpiry expiry = new CertificateExpiry("a port", new TlsSettings(file("eva.pem").toString(), file("eva.key").toString(), "", false));
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Logger logger = (Logger) LoggerFactory.getLogger(CertificateExpiry.class);
    logger.setLevel(Level.WARN);
    logger.addAppender(log);

    for (int minutes : List.of(-7 * 24 * 60, -120, -119, 1)) {
      expiry.look(expiry.expiry().plus(Duration.ofMinutes(minutes)));
    }

    assertThat(log.list).extracting(ILoggingEvent::toString).containsExactly(
        "[WARN] a port: the certificate of CN=eva expires at %s; renew it before then".formatted(expiry.expiry()),
        "[ERROR] a port: the certificate of CN=eva has expired at %s, so new connections fail".formatted(expiry.expiry()));
  }
}
