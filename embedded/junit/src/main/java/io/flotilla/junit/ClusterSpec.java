package io.flotilla.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;

/** The cluster that the annotations of a class or method ask for. */
record ClusterSpec(FlotillaTest wanted, Map<String, Integer> versions, boolean isShared) {
  private static final int MAX_NODES = 9;

  static Optional<ClusterSpec> of(AnnotatedElement element) {
    Optional<FlotillaTest> test = AnnotationSupport.findAnnotation(element, FlotillaTest.class);
    List<MachineVersion> versions = AnnotationSupport.findRepeatableAnnotations(element, MachineVersion.class);
    boolean isShared = element instanceof Class && AnnotationSupport.isAnnotated(element, SharedCluster.class);
    require(test.isPresent() || versions.isEmpty(), "it must be on the same class or method as @MachineVersion");
    require(test.isPresent() || !isShared, "it must be on the same class as @SharedCluster");
    return test.map(wanted -> new ClusterSpec(wanted, byName(versions, wanted), isShared));
  }

  private static Map<String, Integer> byName(List<MachineVersion> all, FlotillaTest wanted) {
    Map<String, Integer> versions = new HashMap<>();
    for (MachineVersion given : all) {
      require(Stream.of(wanted.machines()).anyMatch(machine -> machine.name().equals(given.name())),
          "@MachineVersion names '" + given.name() + "', which is not among the machines");
      versions.put(given.name(), given.version());
    }
    return versions;
  }

  /** Creates the cluster's folder, but starts no node. {@code home} is the value of {@link ProcessNodes#HOME_PROPERTY}. */
  TestCluster create(Optional<String> home) {
    require(wanted.nodes() >= 1 && wanted.nodes() <= MAX_NODES, "nodes = " + wanted.nodes() + ": must be from 1 to " + MAX_NODES);
    require(!wanted.processes() || wanted.machines().length == 0, "machines need nodes in the test's JVM; remove processes = true");
    Nodes nodes = wanted.processes() ? new ProcessNodes(home) : new EmbeddedNodes(List.of(wanted.machines()), versions);
    try {
      return new TestCluster(nodes, wanted.nodes(), List.of(wanted.config()), Files.createTempDirectory("flotilla-test-"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary folder for the cluster", e);
    }
  }

  private static void require(boolean holds, String rule) {
    if (!holds) {
      throw new ExtensionConfigurationException("@FlotillaTest: " + rule);
    }
  }
}
