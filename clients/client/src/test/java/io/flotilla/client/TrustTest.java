package io.flotilla.client;

import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.failureOf;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.client.FakeCluster.Way;
import io.flotilla.client.NotAppliedException.Reason;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class TrustTest {
  private static final String PASSWORD = "only-for-tests";

  @TempDir
  static Path folder;
  private static SSLContext serverTls;
  private static byte[] der;
  private static String pem;

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  @BeforeAll
  static void makeCertificate() throws Exception {
    Path file = folder.resolve("node.p12");
    Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
        "-genkeypair", "-alias", "node", "-keyalg", "EC", "-dname", "CN=node", "-ext", "san=ip:127.0.0.1,dns:node.test",
        "-keystore", file.toString(), "-storepass", PASSWORD).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
    assertThat(keytool.waitFor()).as(output).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, PASSWORD.toCharArray());
    serverTls = SSLContext.getInstance("TLS");
    serverTls.init(keys.getKeyManagers(), null, null);
    der = store.getCertificate("node").getEncoded();
    pem = "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der)
        + "\n-----END CERTIFICATE-----\n";
  }

  private static Path fileWith(byte[] content) throws IOException {
    return Files.write(Files.createTempFile(folder, "ca", ".pem"), content);
  }

  private FakeNode node(FakeNode.Script script) {
    return cluster.closeLater(new FakeNode(serverTls.getServerSocketFactory(), script));
  }

  private Flotilla trusting(byte[] content, String url) throws IOException {
    return cluster.closeLater(Flotilla.at(url).trust(fileWith(content)).build());
  }

  static Stream<byte[]> forms() {
    Stream<String> texts = Stream.of(pem, "\uFEFF" + pem.replace("\n", "\r\n"), pem.replace("\n", " "), pem.indent(4),
        "subject=CN=node\n" + pem + pem.replace("CERTIFICATE", "PRIVATE KEY") + pem);
    return Stream.concat(texts.map(text -> text.getBytes(UTF_8)), Stream.of(pem.getBytes(UTF_16), der));
  }

  @ParameterizedTest
  @MethodSource("forms")
  void aCertificateIsReadInEachUsualForm(byte[] content) throws IOException {
    assertThat(trusting(content, node(FakeNode.SUCCEEDS).url()).put("k", "v").revision()).isEqualTo(7);
  }

  @Test
  void aFileWithoutCertificatesIsRefusedByItsName() throws IOException {
    for (String text : List.of("", "text", pem.substring(0, 200), pem.replace("MII", "AAA"))) {
      Path file = fileWith(text.getBytes(UTF_8));
      assertThatIllegalArgumentException().as(text).isThrownBy(() -> Trust.of(file))
          .withMessage(file + ": must contain certificates in the format PEM or DER");
    }
    for (Path file : List.of(folder, folder.resolve("absent"))) {
      assertThatIllegalArgumentException().isThrownBy(() -> Trust.of(file)).withMessageStartingWith(file + ": cannot be read");
    }
  }

  @Test
  void atTheSecondAddressTheCertificateMustStillHaveTheNameOfTheUrl() throws IOException {
    FakeNode second = node(FakeNode.SUCCEEDS);
    cluster.refuseAt(second.otherAddress());

    assertNotApplied(failureOf(Way.LINE.put(trusting(der, second.urlWith("other.test")))), Reason.UNTRUSTED);
    assertThat(second.requests).isEmpty();
    assertThat(trusting(der, second.urlWith("node.test")).put("k", "v").revision()).isEqualTo(7);
  }

  @Test
  void anAddressThatNeverEndsTheHandshakeIsSkipped() throws IOException {
    FakeNode second = node(FakeNode.SUCCEEDS);
    cluster.closeLater(new ServerSocket()).bind(second.otherAddress());

    assertThat(trusting(der, second.urlWith("node.test")).put("k", "v").revision()).isEqualTo(7);
  }

  /** A client begins at a random URL. */
  @RepeatedTest(10)
  void aNodeThatIsDownDoesNotHideAnUnknownCertificate() throws IOException {
    FlotillaBuilder builder = Flotilla.at(node(FakeNode.SUCCEEDS).url(), cluster.refusingUrl().replace("http:", "https:"));

    assertNotApplied(catchThrowable(builder::connect), Reason.UNTRUSTED);
  }

  @Test
  void aTrustedFileForbidsPlainUrls() {
    assertThatIllegalArgumentException().isThrownBy(() -> trusting(der, "http://127.0.0.1:8080"))
        .withMessageContaining("all must begin with https://");
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsSentToAnUnknownCertificateOrToOneForAnotherHost(Way way) throws IOException {
    FakeNode node = node(FakeNode.SUCCEEDS);
    assertNotApplied(failureOf(way.put(cluster.client(node.url()))), Reason.UNTRUSTED);
    assertNotApplied(failureOf(way.put(trusting(der, node.url().replace("127.0.0.1", "localhost")))), Reason.UNTRUSTED);
    assertThat(node.requests).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aConnectionThatIsLostAfterTheHandshakeLeavesTheOutcomeUnknown(Way way) throws IOException {
    FakeNode node = node(FakeCluster.inTurn(FakeNode.HANGS_UP, FakeNode.refuses(403)));
    assertThat(failureOf(way.put(trusting(der, node.url())))).isInstanceOf(OutcomeUnknownException.class);
  }
}
