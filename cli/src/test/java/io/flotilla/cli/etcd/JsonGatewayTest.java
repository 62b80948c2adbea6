package io.flotilla.cli.etcd;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonGatewayTest {
  @Test
  void anEtcdWithAPrivateCaGetsAdvice() throws Exception {
    String pem = Path.of(JsonGatewayTest.class.getResource("/tls/store.pem").toURI()).toString();
    HttpsServer etcd = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    etcd.setHttpsConfigurator(new HttpsConfigurator(new TlsFiles(new TlsSettings(pem, pem, "", false)).context()));
    etcd.start();
    URI url = URI.create("https://127.0.0.1:" + etcd.getAddress().getPort());

    try (JsonGateway gateway = new JsonGateway(url, Optional.empty())) {
      assertThatThrownBy(() -> gateway.logIn(new JsonGateway.Login("ann", "secret"))).hasMessageContaining("--etcd-cacert");
    } finally {
      etcd.stop(0);
    }
  }
}
