package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.flotilla.cli.files.S3Route.Destination;
import io.flotilla.signer.S3Endpoint;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the variables. No test opens a connection or resolves a name. */
class S3RouteTest {
  static final S3Route DIRECT = new S3Route(Optional.empty(), "", Optional.empty(), false);

  private static final String STORE = "https://s3.store.test";
  private static final Map<String, String> VIRTUAL = Map.of(S3Route.STYLE_VARIABLE, "virtual");

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      https://s3.store.test  | ''                      | true
      http://s3.store.test   | ''                      | false
      https://localhost      | ''                      | false
      https://127.0.0.2      | ''                      | false
      https://[::1]          | ''                      | false
      https://s3.store.test  | *                       | false
      https://S3.store.test  | a.test, STORE.test      | false
      https://s3.store.test  | a.test .store.test      | false
      https://s3.store.test. | *.store.test            | false
      https://s3.store.test  | ore.test,s3,,.,<local>  | true
      https://s3.store.test  | s3.store.test:443       | false
      https://s3.store.test  | s3.store.test:9000      | true
      https://192.0.2.130    | 192.0.2.130             | false
      https://192.0.2.130    | 192.0.2.128/25          | false
      https://192.0.2.130    | 192.0.2.0/25,2.130,::/0 | true
      https://[2001:db8::1]  | 2001:db8:0::1           | false
      https://[2001:db8::1]  | [2001:db8::1]:443       | false
      https://[2001:db8::1]  | 2001:db8::/32           | false
      """)
  void theProxyIsForHttpsHostsThatAreNotExempt(String endpoint, String exempt, boolean isProxied) throws IOException {
    Destination destination = destinationOf(endpoint, Map.of("HTTPS_PROXY", "proxy.test:3128", "no_proxy", exempt));

    assertThat(destination.proxy().isPresent()).isEqualTo(isProxied);
  }

  @ParameterizedTest
  @CsvSource({"HTTP://my_proxy.test/, my_proxy.test:80", "'a:b@c@[::1]:3128 ', [::1]:3128"})
  void theVariableInLowerCaseComesFirst(String url, String address) throws IOException {
    assertThat(destinationOf(STORE, Map.of("https_proxy", url, "HTTPS_PROXY", "other.test")))
        .hasToString(STORE + ":443 (through the proxy " + address + " of https_proxy)");
  }

  @ParameterizedTest
  @CsvSource({"HTTPS_PROXY, socks5://a:swordfish@proxy.test", "HTTPS_PROXY, https://proxy.test",
      "HTTPS_PROXY, proxy.test:65536", "HTTPS_PROXY, a:swordfish%@proxy.test", "AWS_CA_BUNDLE, /missing/ca.pem"})
  void aWrongVariableIsRefusedOnlyIfItIsNeeded(String name, String value) throws IOException {
    assertThatIOException().isThrownBy(() -> destinationOf(STORE, Map.of(name, value)))
        .withMessageStartingWith(name).withMessageContaining("must be").withMessageNotContaining("swordfish");
    assertThat(destinationOf("http://127.0.0.1:1", Map.of(name, value))).hasToString("http://127.0.0.1:1");
  }

  @Test
  void anyTextIsReadOrRefusedWithoutShowingThePassword() {
    List<String> pieces = List.of("a", "1", "99999", ":", "::", "/", "@", "%", "%41", "[", "]", ".", ",", " ", "ä");
    Random random = new Random(1);
    for (int round = 0; round < 3_000; round++) {
      String text = random.ints(random.nextInt(6), 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
      Map<String, String> variables = Map.of("HTTPS_PROXY", "http://a:swordfish@" + text, "NO_PROXY", text);
      String shown;
      try {
        shown = destinationOf(round % 2 == 0 ? STORE : "https://192.0.2.1", variables).toString();
      } catch (IOException refused) {
        shown = refused.getMessage();
      }
      assertThat(shown).as(text).contains("HTTPS_PROXY").doesNotContain("swordfish");
    }
  }

  @ParameterizedTest
  @CsvSource({"https://store.test, docs, a/b, https://docs.store.test:443/a/b?q=1",
      "https://store.test, docs, /a, https://docs.store.test:443//a?q=1",
      "https://store.test, docs, '', https://docs.store.test:443/?q=1",
      "https://store.test, '', '', https://store.test:443/?q=1",
      "http://127.0.0.1:1, docs, a, http://127.0.0.1:1/docs/a?q=1",
      "http://[::1]:1, docs, a, http://[::1]:1/docs/a?q=1"})
  void theBucketMovesIntoAHostName(String endpoint, String bucket, String key, String url) throws IOException {
    Destination destination = destinationOf(endpoint, VIRTUAL, new S3Url(bucket, key));

    assertThat(destination.server() + destination.resource()).isEqualTo(url);
  }

  @Test
  void aStyleThatCannotWorkIsRefused() {
    assertThatIOException().isThrownBy(() -> destinationOf(STORE, Map.of(S3Route.STYLE_VARIABLE, "dns")))
        .withMessageContaining("dns: must be path or virtual");
    assertThatIOException().isThrownBy(() -> destinationOf(STORE, VIRTUAL, new S3Url("a..b", "")))
        .withMessageContaining("not a valid host name");
  }

  @Test
  void aStoreThatRefusesBucketsInPathsGetsAdvice() {
    byte[] error = "<Error><Code>PathStyleDomainForbidden</Code></Error>".getBytes(UTF_8);

    assertThat(new StoreResponse(403, HttpHeaders.of(Map.of(), (_, _) -> true), error).problem())
        .endsWith("set FLOTILLA_S3_ADDRESSING_STYLE=virtual");
  }

  private static Destination destinationOf(String endpoint, Map<String, String> variables) throws IOException {
    return destinationOf(endpoint, variables, new S3Url("docs", ""));
  }

  private static Destination destinationOf(String endpoint, Map<String, String> variables, S3Url url) throws IOException {
    URI server = new S3Endpoint().convert(endpoint);
    return S3Route.to(List.of(server), new CaOption("--cacert", Optional.empty()), variables)
        .destinationOf(StoreRequest.of("GET", url).withQuery("q", "1"), server);
  }
}
