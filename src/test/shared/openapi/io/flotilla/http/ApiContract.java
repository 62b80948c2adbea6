package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialects;
import io.flotilla.http.openapi.OpenApiDocument;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares requests and answers with the OpenAPI description. The published schemas allow further fields, so that
 * clients survive new ones. Here an undescribed field fails. The tests with real nodes use this class too.
 */
public final class ApiContract {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ID = "urn:flotilla:openapi";
  private static final String COMPONENTS = "#/components/schemas/";
  private static final String DEFS = "#/$defs/";
  private static final ObjectNode DOCUMENT = OpenApiDocument.read();
  private static final List<Resource> RESOURCES =
      DOCUMENT.get("paths").propertyStream().map(path -> Resource.of(path.getKey(), path.getValue())).toList();
  private static final Map<JsonNode, Schema> SCHEMAS = new ConcurrentHashMap<>();
  private static final SchemaRegistry REGISTRY = closedSchemas();
  /** The answers to a path or a method that does not exist, and to input that is not HTTP. */
  private static final JsonNode NO_OPERATION = parse("""
      {"responses": {"404": %1$s, "405": %1$s, "default": %1$s}}"""
      .formatted("{\"$ref\": \"#/components/responses/Problem\"}"));

  /** {@code target} is the path with the query. */
  public record Request(String method, String target, String body) {}

  public record Response(int status, HttpHeaders headers, String body) {}

  private record Resource(PathTemplate template, JsonNode item) {
    static Resource of(String path, JsonNode item) {
      String template = parametersOf(item).filter(parameter -> parameter.has("x-with-slashes"))
          .map(parameter -> "{" + parameter.get("name").asString())
          .reduce(path, (text, start) -> text.replace(start + "}", start + "...}"));
      return new Resource(PathTemplate.of(template), item);
    }
  }

  private ApiContract() {}

  /** All operations, each as {@link #lineOf} shows a route. */
  public static List<String> operations() {
    List<String> lines = new ArrayList<>();
    RESOURCES.forEach(resource -> resource.item.forEachEntry((method, operation) -> {
      if (operation.has("responses")) {
        JsonNode security = operation.required("security");
        String need = security.isEmpty() ? "nothing" : security.at("/0/token/0").asString("name");
        lines.add("%s %s %s".formatted(method.toUpperCase(Locale.ROOT), resource.template, need));
      }
    }));
    return lines;
  }

  /** The method, the path and the permission. */
  public static String lineOf(Route route) {
    return route + " " + route.required().name().toLowerCase(Locale.ROOT);
  }

  /** Returns the response, if it is as described. */
  public static HttpResponse<String> checked(HttpResponse<String> response, String requestBody) {
    check(new Request(response.request().method(), response.uri().toString(), requestBody),
        new Response(response.statusCode(), response.headers(), response.body()));
    return response;
  }

  /** Fails unless the response is as described. If it is a success, the request must be as described too. */
  public static void check(Request request, Response response) {
    JsonNode operation = operationOf(request);
    List<String> faults = new ArrayList<>(faultsOfResponse(operation, request.method.equals("HEAD"), response));
    if (response.status / 100 == 2) {
      faults.addAll(faultsOfRequest(operation, request));
    }
    assertThat(faults).as("%s %.200s with the answer %d %.1000s%ndiffers from http-api/src/main/resources/openapi",
        request.method, request.target, response.status, response.body).isEmpty();
  }

  /** Follows the rules of the server's {@code RouteTable}. */
  private static JsonNode operationOf(Request request) {
    String method = request.method.replace("HEAD", "GET").toLowerCase(Locale.ROOT);
    List<String> path = Target.parse(request.target).segments();
    return RESOURCES.stream().filter(resource -> resource.template.matches(path))
        .filter(resource -> !resource.template.hasSuffix() || resource.item.has(method))
        .max(Comparator.comparingLong(resource -> resource.template.words()))
        .map(resource -> resource.item.get(method)).orElse(NO_OPERATION);
  }

  private static List<String> faultsOfRequest(JsonNode operation, Request request) {
    List<String> described = parametersOf(operation).filter(parameter -> parameter.get("in").asString().equals("query"))
        .map(parameter -> parameter.get("name").asString()).toList();
    Stream<String> ofQuery = Stream.of(Target.parse(request.target).query().split("&", -1))
        .map(pair -> pair.split("=", 2)[0]).filter(name -> !name.isEmpty() && !described.contains(name))
        .map(name -> "the query parameter %s is not described".formatted(name));
    JsonNode json = resolved(operation.path("requestBody")).path("content").path("application/json");
    boolean hasJson = !json.isMissingNode() && !request.body.isEmpty();
    return Stream.concat(ofQuery, hasJson ? faultsOfJson("request", json.get("schema"), request.body) : Stream.empty()).toList();
  }

  private static List<String> faultsOfResponse(JsonNode operation, boolean isHead, Response response) {
    Optional<JsonNode> described = responseOf(operation, response.status);
    if (described.isEmpty()) {
      return List.of("the status %d is not described".formatted(response.status));
    }
    Stream<String> ofHeaders = described.get().path("headers").propertyStream()
        .filter(header -> resolved(header.getValue()).path("required").asBoolean()).map(Map.Entry::getKey)
        .filter(name -> response.headers.firstValue(name).isEmpty())
        .map(name -> "the header %s is missing".formatted(name));
    return Stream.concat(ofHeaders, faultsOfContent(described.get().path("content"), isHead, response)).toList();
  }

  /** The default stands only for the statuses that it lists. Otherwise no status could fail. */
  private static Optional<JsonNode> responseOf(JsonNode operation, int status) {
    JsonNode responses = operation.get("responses");
    JsonNode fallback = resolved(responses.path("default"));
    boolean isGeneral = fallback.path("x-statuses").valueStream().anyMatch(listed -> listed.asInt() == status);
    return responses.optional(Integer.toString(status)).map(ApiContract::resolved)
        .or(() -> Optional.of(fallback).filter(_ -> isGeneral));
  }

  private static Stream<String> faultsOfContent(JsonNode content, boolean isHead, Response response) {
    String type = response.headers.firstValue("Content-Type").orElse("").split(";", 2)[0];
    if (content.isMissingNode() && response.body.isEmpty()) {
      return Stream.empty();
    }
    if (!content.has(type)) {
      return Stream.of("the content type '%s' is not described".formatted(type));
    }
    JsonNode described = content.get(type);
    if (described.has("x-line")) {
      return response.body.lines().flatMap(line -> faultsOfJson("line", described.get("x-line"), line));
    }
    return type.endsWith("json") && !isHead ? faultsOfJson("answer", described.get("schema"), response.body) : Stream.empty();
  }

  private static Stream<String> faultsOfJson(String what, JsonNode described, String body) {
    Schema schema = SCHEMAS.computeIfAbsent(described, node -> {
      JsonNode closed = parse(node.toString().replace(COMPONENTS, ID + DEFS));
      close(closed);
      return REGISTRY.getSchema(closed);
    });
    // The validator has Jackson 3, so it gets text, not our nodes.
    return schema.validate(parse(body)).stream().map(error -> what + " at " + error);
  }

  private static Stream<JsonNode> parametersOf(JsonNode pathOrOperation) {
    return pathOrOperation.path("parameters").valueStream().map(ApiContract::resolved);
  }

  private static JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? DOCUMENT.requiredAt(node.get("$ref").asString().substring(1)) : node;
  }

  /** The validator gets only the schemas, because it warns about the other keywords of an OpenAPI document. */
  private static SchemaRegistry closedSchemas() {
    JsonNode closed = JSON.createObjectNode().set("$defs", DOCUMENT.at("/components/schemas").deepCopy());
    close(closed);
    String schemas = closed.toString().replace(COMPONENTS, DEFS);
    SchemaRegistryConfig english = SchemaRegistryConfig.builder().locale(Locale.ENGLISH).build();
    return SchemaRegistry.withDialect(Dialects.getOpenApi31(),
        registry -> registry.schemas(Map.of(ID, schemas)).schemaRegistryConfig(english));
  }

  private static void close(JsonNode node) {
    node.forEach(ApiContract::close);
    if (node instanceof ObjectNode schema && schema.has("properties")) {
      schema.putIfAbsent("additionalProperties", schema.booleanNode(false));
    }
  }

  private static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JacksonException e) {
      throw new AssertionError("not JSON: " + json, e);
    }
  }
}
