package io.flotilla.junit;

import com.typesafe.config.ConfigFactory;
import io.flotilla.embedded.FlotillaNode;
import io.flotilla.raft.machine.StateMachine;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.commons.support.ReflectionSupport;

/** Nodes in the test's JVM. */
final class EmbeddedNodes implements Nodes {
  private final List<FlotillaTest.Machine> machines;
  private final Map<String, Integer> versions;
  private final Map<String, FlotillaNode> nodes = new HashMap<>();

  EmbeddedNodes(List<FlotillaTest.Machine> machines, Map<String, Integer> versions) {
    this.versions = versions;
    this.machines = machines;
  }

  @Override
  public void start(String id, Path config) {
    FlotillaNode.Builder builder = FlotillaNode.builder(ConfigFactory.parseFile(config.toFile()));
    for (FlotillaTest.Machine machine : machines) {
      if (!StateMachine.class.isAssignableFrom(machine.type())) {
        throw new IllegalArgumentException(
            "machine '%s': %s must implement StateMachine".formatted(machine.name(), machine.type().getName()));
      }
      builder.machine(machine.name(), versions.getOrDefault(machine.name(), 1),
          () -> (StateMachine) ReflectionSupport.newInstance(machine.type()));
    }
    nodes.put(id, builder.start());
  }

  @Override
  public void crash(String id) {
    nodes.remove(id).crash();
  }

  @Override
  public Optional<String> failure(String id) {
    return nodes.get(id).ended().handle((stopped, failure) -> Optional.of(failure == null ? "it was closed" : failure.getMessage()))
        .getNow(Optional.empty());
  }

  @Override
  public FlotillaNode embedded(String id) {
    return nodes.get(id);
  }

  @Override
  public String whereLogsAre() {
    return "The nodes log through SLF4J, to the test's own logging backend if it has one.";
  }
}
