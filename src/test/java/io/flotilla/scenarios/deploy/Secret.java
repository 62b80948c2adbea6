package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A certificate for the nodes, which is its own authority. Its files have the names of both samples. */
record Secret(Path folder) {
  static Secret create(Path folder) throws IOException, InterruptedException {
    Process process = new ProcessBuilder("sh", "-ec", """
        mkdir -m 755 secret && cd secret
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve -nodes -days 365 \
          -subj /CN=node -keyout tls.key -out tls.crt \
          -addext subjectAltName='DNS:*.flotilla.shop.svc',IP:127.0.0.11,IP:127.0.0.12,IP:127.0.0.13,IP:127.0.0.14
        cp tls.crt ca.crt && cp tls.crt ca.pem && cp tls.crt node.pem && cp tls.key node.key && chmod 644 ./*
        """).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return new Secret(folder.resolve("secret"));
  }

  HttpClient newClient() {
    TlsFiles trusting = new TlsFiles(new TlsSettings("", "", folder.resolve("ca.crt").toString(), false));
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(trusting.context()).build();
  }
}
