package io.flotilla.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.http.PathTemplate;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Route;
import io.flotilla.http.Target;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteTableTest {
  private static final Route.Handler NONE = _ -> new CompletableFuture<>();

  private static Route get(String template) {
    return Route.get(template, RequiredPermission.NAME, NONE);
  }

  @ParameterizedTest
  @CsvSource({"GET, /kv/a, /kv/{key}", "GET, /kv/a/b/append, /kv/{key}", "POST, /kv/a/b/append, /kv/{key}/append",
      "POST, /kv/append, /kv/{key}", "GET, /nodes/n1, /nodes/{node}", "DELETE, /nodes/samples, /nodes/samples", "GET, /kv, ",
      "GET, /nodes/n1/more, "})
  void theNarrowestTemplateWins(String method, String path, String template) {
    RouteTable table = new RouteTable(List.of(get("/kv/{key...}"), Route.post("/kv/{key...}/append", RequiredPermission.WRITE, NONE),
        get("/nodes/{node}"), Route.delete("/nodes/{node}", RequiredPermission.OPERATE, NONE), get("/nodes/samples")));

    assertThat(table.find(Target.parse(path).segments(), method).map(found -> found.template().toString()))
        .isEqualTo(Optional.ofNullable(template));
  }

  @ParameterizedTest
  @CsvSource({"/a/{x}, /a/{x}, exists twice", "/a/{x}, /a/{y}, overlaps", "/a/{x}, /{y}/b, overlaps", "/a/{x...}, /a/{y}/{z}, overlaps"})
  void routesThatCouldClaimTheSameRequestAreRefused(String one, String other, String message) {
    assertThatThrownBy(() -> new RouteTable(List.of(get(one), get(other)))).hasMessageContaining(message);
  }

  @Test
  void aRouteCannotExistWithoutItsPermission() {
    assertThatThrownBy(() -> Route.get("/a", null, NONE)).hasMessage("GET /a must have a permission");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "/{a...}/{b...}", "/{a", "/a b"})
  void aMalformedTemplateIsRefused(String template) {
    assertThatThrownBy(() -> get(template)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("must be a path");
  }

  @Test
  void templatesMatchLikeRegularExpressions() {
    Random random = new Random(1);
    for (int run = 0; run < 5_000; run++) {
      String template = randomPath(random, "a", "b", "{x}").replaceFirst("\\{x}", random.nextBoolean() ? "{x...}" : "{x}");
      String path = randomPath(random, "a", "b", "");
      boolean expected = path.matches(template.replace("{x...}", ".*").replace("{x}", "[^/]*"));

      assertThat(PathTemplate.of(template).matches(Target.parse(path).segments())).as("%s for %s", template, path).isEqualTo(expected);
    }
  }

  private static String randomPath(Random random, String... segments) {
    return random.ints(1 + random.nextInt(4), 0, segments.length).mapToObj(i -> "/" + segments[i]).collect(Collectors.joining());
  }
}
