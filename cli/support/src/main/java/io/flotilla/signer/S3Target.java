package io.flotilla.signer;

import io.flotilla.os.UserPaths;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The endpoints of an S3 store, and what a client needs to sign for them. There is no default host. */
public record S3Target(List<URI> endpoints, ClientKey key, String region) {
  private static final String NODES = "nodes.json";
  /** The file with the key, in the folder of a local cluster. */
  public static final String CREDENTIALS = "s3-credentials";
  private static final String DEFAULT_PROFILE = "default";
  private static final String DEFAULT_REGION = "us-east-1";
  private static final String ID_VARIABLE = "AWS_ACCESS_KEY_ID";
  private static final String SECRET_VARIABLE = "AWS_SECRET_ACCESS_KEY";

  public S3Target {
    endpoints = List.copyOf(endpoints);
  }

  /**
   * The places where a command looks for its store.
   *
   * @param named the value of {@code --endpoint}, or empty
   * @param isDataNamed whether the user gave {@code --data}
   */
  public record Search(List<URI> named, Path data, boolean isDataNamed, Map<String, String> environment) {
    /**
     * A local cluster comes before AWS's variables, even while it is stopped. Otherwise variables that are meant for
     * other programs could direct a deletion to another store.
     */
    public S3Target find() throws IOException {
      if (!named.isEmpty()) {
        return remote(named);
      }
      boolean usesOtherCluster = variable("FLOTILLA_ENDPOINT").isPresent();
      boolean hasLocalCluster = Files.exists(data.resolve(CREDENTIALS)) || Files.exists(data.resolve(NODES));
      if (isDataNamed || (hasLocalCluster && !usesOtherCluster)) {
        return local();
      }
      for (String name : List.of("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")) {
        if (variable(name).isPresent()) {
          return remote(List.of(endpointFrom(name, variable(name).get())));
        }
      }
      if (usesOtherCluster) {
        throw new IOException("FLOTILLA_ENDPOINT does not name S3 ports: use --endpoint, AWS_ENDPOINT_URL or --data");
      }
      return local();
    }

    private S3Target local() throws IOException {
      Path nodes = data.resolve(NODES);
      if (!Files.exists(nodes)) {
        throw new IOException("no cluster is running in %s: start one with 'up --files', or use --endpoint".formatted(data));
      }
      List<URI> endpoints = new ArrayList<>();
      for (JsonNode node : JsonMapper.shared().readTree(nodes)) {
        if (node.hasNonNull("s3")) {
          endpoints.add(endpointFrom(nodes.toString(), node.get("s3").asString("")));
        }
      }
      if (endpoints.isEmpty()) {
        throw new IOException("the cluster in %s runs without the file store: use 'down', then 'up --files'".formatted(data));
      }
      return new S3Target(endpoints, localKey(), DEFAULT_REGION);
    }

    private S3Target remote(List<URI> endpoints) throws IOException {
      String region = variable("AWS_REGION").or(() -> variable("AWS_DEFAULT_REGION")).orElse(DEFAULT_REGION);
      if (!region.matches("[\\w-]{1,64}")) {
        throw new IOException("AWS_REGION or AWS_DEFAULT_REGION = %s: must be a name such as us-east-1".formatted(region));
      }
      return new S3Target(endpoints, isDataNamed ? localKey() : remoteKey(), region);
    }

    private ClientKey remoteKey() throws IOException {
      Optional<String> id = variable(ID_VARIABLE);
      Optional<String> secret = variable(SECRET_VARIABLE);
      if (id.isPresent() != secret.isPresent()) {
        throw new IOException("%s and %s must be set together".formatted(ID_VARIABLE, SECRET_VARIABLE));
      }
      if (id.isPresent()) {
        return ClientKey.checked(ID_VARIABLE, id.get(), secret.get(), variable("AWS_SESSION_TOKEN"));
      }
      Optional<String> file = variable("AWS_SHARED_CREDENTIALS_FILE");
      Optional<String> profile = variable("AWS_PROFILE");
      if (file.isPresent() || profile.isPresent()) {
        return CredentialsFile.read(UserPaths.of(file.orElse("~/.aws/credentials")), profile.orElse(DEFAULT_PROFILE));
      }
      if (!Files.exists(data.resolve(CREDENTIALS))) {
        throw new IOException("found no S3 key: set %s and %s, or AWS_SHARED_CREDENTIALS_FILE, or AWS_PROFILE"
            .formatted(ID_VARIABLE, SECRET_VARIABLE));
      }
      return localKey();
    }

    private ClientKey localKey() throws IOException {
      return CredentialsFile.read(data.resolve(CREDENTIALS), DEFAULT_PROFILE);
    }

    private Optional<String> variable(String name) {
      return Optional.ofNullable(environment.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    private static URI endpointFrom(String source, String text) throws IOException {
      try {
        return new S3Endpoint().convert(text);
      } catch (TypeConversionException invalid) {
        throw new IOException(source + ": " + invalid.getMessage(), invalid);
      }
    }
  }
}
