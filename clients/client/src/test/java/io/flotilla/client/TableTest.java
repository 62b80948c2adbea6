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
  private static final Script HAS_TABLE = answers(200,
      "{'name':'web','families':{'page':{'versions':3},'stats':{'versions':1,'maxAge':'30d'}},'incarnation':5,'revision':7}");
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
  void aChangedRevisionProvesNothingAboutALostCopy() {
    AsyncTable table = table(LACKS_TABLE, HANGS_UP, refuses(412), refuses(403));
    assertThat(failureOf(table.create(Family.named("page")))).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void aDropContinuesUntilTheTableIsGone() {
    FakeNode node = cluster.node(inTurn(HAS_TABLE, STILL_DROPS, HANGS_UP, STILL_DROPS, LACKS_TABLE));

    resultOf(table(node).drop());

    assertThat(node.requests.stream().skip(1).map(request -> request.headers().get("flotilla-incarnation")))
        .containsExactly("5", "5", "5", "5");
    assertThat(failureOf(table(HAS_TABLE, STILL_DROPS, refuses(403)).drop())).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void aDropOfAMissingTableSendsNoDeletion() {
    FakeNode node = cluster.node(inTurn(LACKS_TABLE));

    resultOf(table(node).drop());

    assertThat(node.requests).singleElement().matches(request -> !request.headers().containsKey("flotilla-session"));
  }

  @Test
  void aChangeHasTheOtherRulesAndTheRevisionThatItHasRead() {
    FakeNode node = cluster.node(inTurn(LACKS_TABLE, refuses(412), HAS_TABLE, HAS_TABLE));

    assertThat(resultOf(table(node).create(Family.named("page"), Family.named("stats").withVersions(2)))).isFalse();

    assertThat(node.requests.stream().map(request -> request.headers().get("flotilla-revision")))
        .containsExactly(null, "0", null, "7");
    assertThat(node.requests.get(3).body().replace('"', '\''))
        .isEqualTo("{'families':{'page':{'versions':3},'stats':{'versions':2,'maxAge':'30d'}}}");
  }

  @Test
  void theRemovalOfAMaximumAgeIsSpelledOut() {
    FakeNode node = cluster.node(inTurn(HAS_TABLE, HAS_TABLE));

    resultOf(table(node).create(Family.named("stats").withoutMaxAge()));

    assertThat(node.requests.get(1).body()).contains("\"maxAge\":\"none\"");
  }
}
