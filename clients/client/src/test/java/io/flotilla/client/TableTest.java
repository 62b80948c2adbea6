package io.flotilla.client;

import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.inTurn;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.HANGS_UP;
import static io.flotilla.client.FakeNode.problem;
import static io.flotilla.client.FakeNode.refuses;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeNode.Received;
import io.flotilla.client.FakeNode.Script;
import io.flotilla.client.NotAppliedException.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the calls of a table do with answers that a healthy node seldom gives. */
class TableTest {
  private static final Script LACKS_TABLE = answers(404, "{" + problem("not-applied", "no table") + ",'missing':'table'}");
  private static final Script STILL_DROPS = answers(202, "{}");

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  private static Script answers(int status, String json) {
    return request -> request.reply(status, json.replace('\'', '"'));
  }

  private AsyncTable table(FakeNode node) {
    return cluster.client(node.url()).async().table("web");
  }

  private AsyncTable table(Script... answers) {
    return table(cluster.node(inTurn(answers)));
  }

  @Test
  void eachCopyOfAMutationHasTheSameStamp() {
    FakeNode node = cluster.node(inTurn(HANGS_UP, refuses(503), answers(200, "{}"),
        answers(200, "{'branch':'then','results':[{'timestamp':5,'number':8}]}")));

    assertThat(resultOf(table(node).increment("r", "stats:hits", 1))).isEqualTo(8);

    assertThat(node.requests).hasSizeGreaterThanOrEqualTo(4);
    assertThat(node.requests.stream().map(Received::stamp).distinct()).singleElement().asString().doesNotContain("null");
  }

  @Test
  void aMissingTableIsNoMissingRow() {
    assertThat(resultOf(table(refuses(404)).read("r"))).isEmpty();
    assertNotApplied(failureOf(table(LACKS_TABLE).read("r")), Reason.NO_TABLE);
  }

  @Test
  void aMissingTableProvesNothingAboutALostCopy() {
    assertThat(failureOf(table(HANGS_UP, LACKS_TABLE).set("r", "a:b", "c"))).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void aDropContinuesUntilTheTableIsGone() {
    FakeNode node = cluster.node(inTurn(STILL_DROPS, STILL_DROPS, LACKS_TABLE));

    resultOf(table(node).drop());

    assertThat(node.requests).hasSize(3);
    assertThat(failureOf(table(STILL_DROPS, refuses(403)).drop())).isInstanceOf(OutcomeUnknownException.class);
  }
}
