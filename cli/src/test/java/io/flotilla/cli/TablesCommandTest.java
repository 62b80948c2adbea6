package io.flotilla.cli;

import static io.flotilla.cli.ScriptedNode.NO_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests {@code tables create} and {@code tables drop}, with a fake node. */
class TablesCommandTest {
  private static final String FAMILIES = "{'page':{'versions':3},'stats':{'versions':1,'maxAge':'30d'}}";
  private static final String NO_TABLE = "404 {'detail':'there is no table','missing':'table'}";

  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  @AutoClose
  private final ScriptedNode node = new ScriptedNode();

  private static String table(int revision, String families) {
    return "200 {'name':'web','families':%s,'incarnation':5,'revision':%d}".formatted(families, revision);
  }

  @Test
  void aChangeKeepsTheOtherRulesAndPrintsEachOneThatChanges() {
    String after = "{'links':{'versions':1},'page':{'versions':3,'maxAge':'1d'},'stats':{'versions':2}}";

    assertThat(node.run(flotilla, "tables create web --family links --family page:max-age=24h"
        + " --family stats:versions=2,max-age=none", table(7, FAMILIES), table(8, after))).isZero();

    assertThat(node.requests).containsExactly("GET /v1/tables/web", "PUT /v1/tables/web 7");
    assertThat(node.bodies.getLast()).isEqualTo(
        "{'families':{'page':{'versions':3,'maxAge':'24h'},'stats':{'versions':2,'maxAge':'none'},'links':{}}}");
    assertThat(flotilla.out().lines()).containsExactly("updated web", "  links: added with versions=1",
        "  page: max-age none -> 1d", "  stats: versions 1 -> 2", "  stats: max-age 30d -> none");
  }

  @Test
  void aChangeBeginsAgainIfAnotherOneWasFirst() {
    assertThat(node.run(flotilla, "tables create web --family page", NO_TABLE, ScriptedNode.refusal(412), table(7, FAMILIES),
        table(7, FAMILIES))).isZero();

    assertThat(node.requests).filteredOn(request -> request.startsWith("PUT"))
        .containsExactly("PUT /v1/tables/web 0", "PUT /v1/tables/web 7");
    assertThat(flotilla.out().lines()).containsExactly("unchanged web");
  }

  @Test
  void eachCopyOfADropNamesTheIncarnation() {
    assertThat(node.run(flotilla, "tables drop web", table(7, FAMILIES), NO_ANSWER, "202 {}", "200 {'dropped':false}")).isZero();

    assertThat(node.requests.subList(1, 4)).containsOnly("DELETE /v1/tables/web 5");
    assertThat(flotilla.out().lines()).containsExactly("dropped web");
  }

  @Test
  void aRepeatedDropSucceedsIfTheTableIsGone() {
    assertThat(node.run(flotilla, "tables drop web", table(7, FAMILIES), NO_ANSWER, NO_TABLE)).isZero();

    assertThat(node.requests.getLast()).isEqualTo("DELETE /v1/tables/web 5");
  }

  @Test
  void anUnknownTableIsNotDropped() {
    assertThat(node.run(flotilla, "tables drop web", NO_TABLE)).isOne();

    assertThat(node.requests).containsExactly("GET /v1/tables/web");
  }
}
