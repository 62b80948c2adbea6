package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the lines of the manual that create certificates. */
class CertificateRecipesTest {
  private static final Pattern RECIPE_LINE =
      Pattern.compile("(new|signed|names)=.*| *\\$new .*|for i in 1 2 3; do|  mkdir n.*|done");

  @TempDir
  private Path folder;

  @BeforeEach
  void requireOpenSsl() throws Exception {
    assumeThat(run("openssl version")).as("the recipes need OpenSSL 3").matches("(?s)OpenSSL [3-9].*");
  }

  /** Python makes the same checks from version 3.13 on. */
  @Test
  void theCertificatesPassTheStrictChecks() throws Exception {
    run(recipeOf("deploy.md") + "\n" + recipeOf("access.md"));
    String certificates = "n1/node.pem n3/node.pem tls.crt n1.pem bob.pem";

    for (String purpose : List.of("sslserver", "sslclient")) {
      assertThat(run("openssl verify -x509_strict -purpose %s -CAfile ca.pem %s".formatted(purpose, certificates)).lines())
          .isNotEmpty().allMatch(line -> line.endsWith(": OK"));
    }
  }

  @Test
  void twoNamespacesShareNoNameThatCountsForNodes() throws Exception {
    List<String> ofShop = namesInNamespace("shop");
    Map<String, String> environment = Manifests.parse(Manifests.text()).environmentOf("flotilla-0");

    assertThat(namesInNamespace("bank")).filteredOn(ofShop::contains).containsExactly("localhost");
    assertThat(environment.get("FLOTILLA_REMOTING_TLS_PEER_NAME")).isIn(ofShop).contains("shop");
  }

  private List<String> namesInNamespace(String namespace) throws Exception {
    String names = run("""
        mkdir %s && cd %<s
        %s
        openssl x509 -in tls.crt -noout -ext subjectAltName
        """.formatted(namespace, recipeOf("deploy.md").replace("shop", namespace)));
    return Pattern.compile("DNS:([^,\\s]+)").matcher(names).results().map(name -> name.group(1)).toList();
  }

  private static String recipeOf(String page) throws IOException {
    return Files.readString(Path.of("docs", page)).lines().filter(RECIPE_LINE.asMatchPredicate())
        .collect(Collectors.joining("\n"));
  }

  private String run(String script) throws Exception {
    Cli.Result result = Cli.run(new ProcessBuilder("bash", "-ec", script).directory(folder.toFile()));
    assertThat(result.status()).as(result.err()).isZero();
    return result.out();
  }
}
