package io.flotilla.client;

import static io.flotilla.client.FakeCluster.SHORT;
import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.failureOf;

import io.flotilla.client.NotAppliedException.Reason;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A transaction that reaches its time limit says whether other writers or an outage have stopped it. */
class ContentionTest {
  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  /** On a slow machine, a single request may outlast the limit. So the call is repeated. */
  @Test
  void conflictsInEachRunHaveTheirOwnReason() {
    FakeNode node = cluster.node(request -> {
      if (request.target().equals("/v1/batch")) {
        request.reply(412, "{%s,\"failedCheck\":0}".formatted(FakeNode.problem("not-applied", "the check does not hold")));
      } else {
        request.replyToEach(200, FakeNode.WRITTEN + ",\"value\":\"\"");
      }
    });
    Flotilla client = cluster.client(SHORT, node.url());

    await("a contended transaction", () -> Failures.is(failureOfTransaction(client), Reason.CONTENDED));
  }

  @Test
  void anOutageIsNoContention() throws IOException {
    assertNotApplied(failureOfTransaction(cluster.client(SHORT, cluster.refusingUrl())), Reason.UNAVAILABLE);
  }

  private static Throwable failureOfTransaction(Flotilla client) {
    return Failures.unwrap(failureOf(client.async().transact(tx -> tx.put("k", tx.getText("k").orElse("") + "x"))));
  }
}
