package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.http.openapi.OpenApiDocument;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The description itself, and the check that all other HTTP tests make against it. */
class OpenApiTest {
  private static final String PROBLEM = "{'type':'t','title':'t','status':0,'detail':'d','outcome':'unknown'}";

  private static TestServer server;

  private final JsonNode document = OpenApiDocument.read();

  @BeforeAll
  static void start() {
    server = new TestServer("flotilla.access = on");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void itIsServedWithoutATokenAndSwaggerReadsItWithoutAWarning() {
    HttpResponse<String> answer = server.get("/v1/openapi.json");
    ParseOptions options = new ParseOptions();
    options.setResolve(true);
    SwaggerParseResult parsed = new OpenAPIV3Parser().readContents(answer.body(), List.of(), options);

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(parsed.getMessages()).isEmpty();
    assertThat(parsed.isOpenapi31()).isTrue();
    assertThat(parsed.getOpenAPI().getInfo().getVersion()).isEqualTo(BuildInfo.version());
  }

  @Test
  void itHasExactlyTheRoutesWithTheirPermissions() {
    assertThat(ApiContract.operations())
        .containsExactlyInAnyOrderElementsOf(server.routes.stream().map(ApiContract::lineOf).toList());
  }

  @Test
  void eachOperationHasItsOwnIdASummaryAndAKnownTag() {
    List<JsonNode> operations = document.get("paths").findParents("responses");

    assertThat(operations).allMatch(operation -> operation.has("summary"))
        .map(operation -> operation.required("operationId")).doesNotHaveDuplicates();
    assertThat(operations).map(operation -> operation.at("/tags/0")).isSubsetOf(document.get("tags").findValues("name"));
  }

  @Test
  void eachReferenceHasATarget() {
    assertThat(document.findValuesAsString("$ref")).noneMatch(target -> document.at(target.substring(1)).isMissingNode());
  }

  @Test
  void noSchemaForbidsNewFields() {
    assertThat(document.findValues("additionalProperties")).noneMatch(JsonNode::isBoolean);
  }

  /** In YAML, {@code {description: a, b}} has the description "a", and a key "b" without a value. */
  @Test
  void noCommaHasCutOffAText() {
    assertThat(keysWithoutValue(document)).isEmpty();
  }

  private static Stream<String> keysWithoutValue(JsonNode node) {
    return Stream.concat(node.propertyStream().filter(field -> field.getValue().isNull()).map(Map.Entry::getKey),
        node.valueStream().flatMap(OpenApiTest::keysWithoutValue));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      GET /livez     | 201 | application/json | {'status':'alive'}         | the status 201 is not described
      GET /livez     | 409 | application/problem+json | PROBLEM            | the status 409 is not described
      GET /absent    | 200 | application/json | {}                         | the status 200 is not described
      GET /livez     | 200 | text/plain       | alive                      | the content type 'text/plain' is not
      GET /livez     | 503 | application/json | PROBLEM                    | the content type 'application/json' is not
      GET /livez     | 200 | application/json | {'status':'alive','age':1} | property 'age' is not defined
      GET /v1/kv     | 200 | application/json | {'items':[{'age':1}]}      | /items/0: property 'age' is not defined
      GET /livez     | 200 | application/json | {}                         | required property 'status' not found
      GET /livez     | 200 | application/json | {'status':null}            | null found, string expected
      GET /livez?a=1 | 200 | application/json | {'status':'alive'}         | the query parameter a is not described
      PUT /v1/kv/a/b | 200 | application/json | {'version':1,'revision':1} | the header ETag is missing
      POST /v1/batch | 200 | application/json | {}                         | request at : property 'age' is not defined
      """)
  void theCheckRefusesWhatIsNotDescribed(String line, int status, String type, String body, String fault) {
    String[] words = line.split(" ", 2);
    ApiContract.Request request = new ApiContract.Request(words[0], words[1], "{\"age\":1}");
    HttpHeaders headers = HttpHeaders.of(Map.of("Content-Type", List.of(type)), (_, _) -> true);
    String json = body.replace("PROBLEM", PROBLEM).replace('\'', '"');

    assertThatThrownBy(() -> ApiContract.check(request, new ApiContract.Response(status, headers, json)))
        .isInstanceOf(AssertionError.class).hasMessageContaining(fault);
  }
}
