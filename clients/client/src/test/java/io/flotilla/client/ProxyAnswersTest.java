package io.flotilla.client;

import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.inTurn;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.SUCCEEDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeCluster.Way;
import io.flotilla.client.FakeNode.Script;
import io.flotilla.client.NotAppliedException.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the error pages of a proxy prove. */
class ProxyAnswersTest {
  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  private static Script page(int status) {
    return request -> request.reply(status, "<html>No</html>");
  }

  private Flotilla behind(Script... answers) {
    return cluster.client(cluster.node(inTurn(answers)).url());
  }

  @ParameterizedTest
  @ValueSource(ints = {413, 414, 431})
  void aRequestThatIsTooLargeForTheProxyIsNotApplied(int status) {
    Throwable failure = failureOf(behind(page(status)).async().registers().put("r", "v"));

    assertNotApplied(failure, Reason.INVALID);
    assertThat(failure).hasMessageContaining("status " + status).hasMessageContaining("too large for a proxy");
  }

  @Test
  void aSizeLimitProvesNothingAboutAnEarlierCopy() {
    assertThat(failureOf(Way.SINGLE.put(behind(page(504), page(413))))).isInstanceOf(OutcomeUnknownException.class)
        .hasMessageNotContaining("no result within");
  }

  @Test
  void aBadRequestIsNotRepeatedAndProvesNothing() {
    assertThat(failureOf(Way.SINGLE.put(behind(page(400))))).isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("status 400, not from Flotilla").hasMessageNotContaining("no result within");
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 413, 429, 502})
  void anotherUrlMayStillServeTheRequest(int status) {
    Script script = inTurn(page(status), SUCCEEDS);
    Flotilla client = cluster.client(cluster.node(script).url(), cluster.node(script).url());

    assertThat(resultOf(Way.SINGLE.put(client)).revision()).isEqualTo(7);
  }

  @Test
  void aRequestHasTheChecksumOfItsDecodedPath() {
    FakeNode node = cluster.node(SUCCEEDS);
    cluster.client(node.url()).execute(Operation.put("a//é +", new byte[20_000]).ifAbsent());

    assertThat(node.requests.getFirst().headers()).containsEntry("Flotilla-Path-Checksum", "1402572906");
  }
}
