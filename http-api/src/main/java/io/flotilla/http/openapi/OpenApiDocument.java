package io.flotilla.http.openapi;

import io.flotilla.http.BuildInfo;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Joins the YAML files that describe the REST API into one OpenAPI document. */
public final class OpenApiDocument {
  private static final List<String> FILES =
      List.of("common", "keys", "coordination", "cache", "jobs", "cluster", "shards", "access", "backup", "operations",
          "zookeeper", "zookeeper-import", "etcd", "tables", "files", "registers", "quotas");

  private OpenApiDocument() {}

  /** Reads the files again at each call. The document has the version of this build. */
  public static ObjectNode read() {
    ObjectMapper yaml = YAMLMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
    ObjectNode document = yaml.createObjectNode();
    for (String name : FILES) {
      String file = "/openapi/" + name + ".yaml";
      try (InputStream content = OpenApiDocument.class.getResourceAsStream(file)) {
        add(document, yaml.readTree(content), file + " at ");
      } catch (IOException e) {
        throw new UncheckedIOException(file, e);
      }
    }
    document.withObjectProperty("info").put("version", BuildInfo.version());
    return document;
  }

  /** Unites objects, and appends arrays. A second value for one place is refused, because one of them would be lost. */
  private static void add(ObjectNode whole, JsonNode part, String place) {
    part.forEachEntry((name, value) -> {
      switch (whole.get(name)) {
        case null -> whole.set(name, value);
        case ObjectNode object when value.isObject() -> add(object, value, place + "/" + name);
        case ArrayNode array when value instanceof ArrayNode more -> array.addAll(more);
        default -> throw new IllegalStateException("%s/%s: an earlier file already defines it".formatted(place, name));
      }
    });
  }
}
