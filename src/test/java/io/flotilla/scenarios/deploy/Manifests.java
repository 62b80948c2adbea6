package io.flotilla.scenarios.deploy;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/** The objects of {@code kubernetes.yml}. Reading fails for an unknown field, a repeated one, and a number in place of a text. */
record Manifests(List<HasMetadata> objects) {
  private static final String NAMESPACE = "shop";
  private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");
  private static final List<Class<? extends HasMetadata>> KINDS =
      List.of(Service.class, PodDisruptionBudget.class, StatefulSet.class);
  private static final JsonMapper STRICT = JsonMapper.builder()
      .annotationIntrospector(new WithoutAdditionalProperties())
      .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
      .withCoercionConfig(LogicalType.Textual, texts -> texts.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail))
      .build();

  /** The model's classes would collect unknown fields in a map. */
  private static final class WithoutAdditionalProperties extends JacksonAnnotationIntrospector {
    @Override
    public Boolean hasAnySetter(MapperConfig<?> config, Annotated member) {
      return false;
    }
  }

  static String text() throws IOException {
    return Files.readString(Image.DEPLOY.resolve("kubernetes.yml"));
  }

  static Manifests parse(String text) {
    return new Manifests(documentsOf(text).map(document -> objectOf((Map<?, ?>) document)).toList());
  }

  /** The documents of any YAML file, as maps and lists. */
  static Stream<Object> documentsOf(String yaml) {
    Load parser = new Load(LoadSettings.builder().setSchema(new CoreSchema()).build());
    return StreamSupport.stream(parser.loadAllFromString(yaml).spliterator(), false);
  }

  private static HasMetadata objectOf(Map<?, ?> document) {
    return STRICT.convertValue(document, KINDS.stream().filter(kind -> HasMetadata.getKind(kind).equals(document.get("kind"))
        && HasMetadata.getApiVersion(kind).equals(document.get("apiVersion"))).findFirst().orElseThrow());
  }

  <T> List<T> all(Class<T> kind) {
    return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  StatefulSet set() {
    return all(StatefulSet.class).getFirst();
  }

  PodSpec pod() {
    return set().getSpec().getTemplate().getSpec();
  }

  /** As in Kubernetes, {@code $(NAME)} can refer only to an earlier variable. */
  Map<String, String> environmentOf(String pod) {
    Map<String, String> fields = Map.of("metadata.name", pod, "metadata.namespace", NAMESPACE);
    Map<String, String> environment = new TreeMap<>();
    for (EnvVar variable : pod().getContainers().getFirst().getEnv()) {
      String value = variable.getValueFrom() == null ? variable.getValue()
          : fields.get(variable.getValueFrom().getFieldRef().getFieldPath());
      environment.put(variable.getName(),
          REFERENCE.matcher(value).replaceAll(name -> Objects.requireNonNull(environment.get(name.group(1)), name.group())));
    }
    return environment;
  }
}
