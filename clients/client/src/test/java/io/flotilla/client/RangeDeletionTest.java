package io.flotilla.client;

import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.inTurn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.flotilla.client.FakeNode.Received;
import io.flotilla.client.FakeNode.Script;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RangeDeletionTest {
  private static final Script FIRST_PAGE = request -> request.replyToEach(200, "\"deleted\":1000,\"cursor\":\"c\"");
  private static final Script LAST_PAGE = request -> request.replyToEach(200, "\"deleted\":12,\"cursor\":null");

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  private static Script refuses(int status) {
    return request -> request.replyToEach(status, FakeNode.problem("not-applied", "refused"));
  }

  private static Script afterFirstPage(Script later) {
    return request -> (request.target().contains("cursor") ? later : FIRST_PAGE).answer(request);
  }

  @Test
  void allPagesAreCountedAndARepeatedOneKeepsItsStamp() {
    FakeNode node = cluster.node(afterFirstPage(inTurn(FakeNode.HANGS_UP, LAST_PAGE)));

    assertThat(cluster.client(node.url()).deleteRange("a", "c")).isEqualTo(1012);
    assertThat(node.requests.stream().map(Received::target).distinct())
        .containsExactly("/v1/kv?start=a&end=c", "/v1/kv?start=a&end=c&cursor=c");
    assertThat(node.requests.stream().map(Received::stamp).distinct()).hasSize(2);
  }

  @Test
  void afterTheFirstPageARefusalDoesNotClaimThatNothingIsDeleted() {
    Flotilla client = cluster.client(cluster.node(afterFirstPage(refuses(403))).url());

    assertThat(failureOf(client.async().deletePrefix("a")))
        .isInstanceOf(OutcomeUnknownException.class).hasMessageContaining("at least 1000 keys");
  }

  @Test
  void anUnclearRangeIsNotSent() {
    FakeNode node = cluster.node(LAST_PAGE);
    Flotilla client = cluster.client(node.url());

    assertThatIllegalArgumentException().isThrownBy(() -> client.deletePrefix(""));
    assertThatIllegalArgumentException().isThrownBy(() -> client.deleteRange("", "z"));
    assertThatIllegalArgumentException().isThrownBy(() -> client.deleteRange("a", "a"));
    assertThatIllegalArgumentException().isThrownBy(() -> client.deletePrefix("a\uD800"));
    assertThat(node.requests).isEmpty();
  }
}
