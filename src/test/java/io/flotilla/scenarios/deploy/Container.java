package io.flotilla.scenarios.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the image's entry point as a process of an ordinary user. The image's folders, its ports and the address 0.0.0.0 are
 * replaced, so that the process stays in the test's folder and on loopback.
 */
final class Container implements AutoCloseable {
  /**
   * What the engine would give to a container.
   *
   * @param volume in place of {@code /var/lib/flotilla}, and the working folder
   * @param secret in place of {@code /etc/flotilla}
   * @param firstPort this port and the next three replace those that the image exposes
   */
  record Place(Installation installation, Path volume, Path secret, String address, int firstPort) {
    Place withAddress(String other) {
      return new Place(installation, volume, secret, other, firstPort);
    }
  }

  private final Place place;
  private final List<String> exposed;
  private final Map<String, String> environment;
  private final Path log;
  private final Process process;

  /** Starts the container. {@code jvmOptions} are added to those of the image. */
  Container(Place place, Map<String, String> variables, String jvmOptions, List<String> arguments) throws IOException {
    Image image = Image.read();
    this.place = place;
    exposed = List.of(image.argumentsOf("EXPOSE").getFirst().split(" ", -1));
    environment = image.environment(variables);
    environment.putIfAbsent("FLOTILLA_HTTP_PORT", ConfigFactory.defaultReference().getString("flotilla.http.port"));
    environment.putIfAbsent("FLOTILLA_REMOTING_PORT", ConfigFactory.defaultReference().getString("flotilla.remoting.port"));
    environment.put("FLOTILLA_KV_REQUEST_TIMEOUT", "40 s");
    environment.merge("FLOTILLA_NODE_OPTIONS", " -XX:TieredStopAtLevel=1 " + jvmOptions, String::concat);
    log = Files.createTempFile(place.volume().getParent(), place.address() + "-", ".log");
    List<String> command = Stream.concat(image.wordsOf("ENTRYPOINT").stream(), arguments.stream()).toList();
    process = place.installation().builder(place.volume(), scriptOf(command))
        .redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  Place place() {
    return place;
  }

  /** The text with this container's folders, address and ports. */
  String local(String text) {
    return Pattern.compile("\\b(%s)\\b".formatted(String.join("|", exposed))).matcher(text)
        .replaceAll(port -> Integer.toString(place.firstPort() + exposed.indexOf(port.group())))
        .replace("0.0.0.0", place.address())
        .replace("/opt/flotilla", place.installation().home().toString())
        .replace("/var/lib/flotilla", place.volume().toString())
        .replace("/etc/flotilla", place.secret().toString());
  }

  private String scriptOf(List<String> command) {
    return Stream.concat(environment.entrySet().stream().map(Object::toString), command.stream())
        .map(word -> "'" + local(word).replace("'", "'\\''") + "'").collect(Collectors.joining(" ", "exec env ", ""));
  }

  /** Runs another command with the container's variables. */
  Cli.Result exec(List<String> command) throws IOException, InterruptedException {
    return place.installation().run(place.volume(), scriptOf(command));
  }

  /** Sends SIGTERM, and returns the exit status. */
  int stop() {
    process.destroy();
    Await.until(place.address() + " has ended", () -> !process.isAlive());
    return process.exitValue();
  }

  /** The events on standard output and standard error. Fails if a line is not JSON. */
  List<JsonNode> events() throws IOException {
    List<JsonNode> events = new ArrayList<>();
    for (String line : Files.readAllLines(log)) {
      events.add(new ObjectMapper().readTree(line));
    }
    return events;
  }

  /** Sends SIGKILL. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
