package io.flotilla.scenarios.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The services of {@code compose.yml}. */
record Compose(JsonNode services) {
  static Compose read() throws IOException {
    Object file = Manifests.documentsOf(Files.readString(Image.DEPLOY.resolve("compose.yml"))).findFirst().orElseThrow();
    return new Compose(new ObjectMapper().valueToTree(file).path("services"));
  }

  List<String> names() {
    return services.propertyStream().map(Map.Entry::getKey).toList();
  }

  Map<String, String> environmentOf(String service) {
    return services.path(service).path("environment").propertyStream()
        .collect(Collectors.toMap(Map.Entry::getKey, variable -> variable.getValue().stringValue()));
  }

  /** The texts of a list, such as {@code /n1/ports}. */
  List<String> texts(String pointer) {
    return services.at(pointer).valueStream().map(JsonNode::stringValue).toList();
  }
}
