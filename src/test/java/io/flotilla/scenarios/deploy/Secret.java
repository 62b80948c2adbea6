package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A certificate for the nodes, which is its own authority. Its files have the names that {@code node.conf} expects. */
record Secret(Path folder) {
  static Secret create(Path folder) throws IOException, InterruptedException {
    Process process = new ProcessBuilder("sh", "-ec", """
        mkdir -m 755 secret && cd secret
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve -nodes -days 365 \
          -subj /CN=node -keyout node.key -out node.pem \
          -addext subjectAltName=DNS:flotilla-node
        cp node.pem ca.pem
        """).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return new Secret(folder.resolve("secret"));
  }
}
