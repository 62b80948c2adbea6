package io.flotilla.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Gives each class or method with {@link FlotillaTest} a cluster, from its start to its end. */
final class FlotillaExtension implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, ParameterResolver,
    InvocationInterceptor {
  private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(FlotillaExtension.class);
  private static final int MAX_NODES = 9;
  private static final int EMBEDDED_JAVA = 25;

  /** A cluster with the id of the class or method that has started it. */
  private static final class Owned {
    final String owner;
    final TestCluster cluster;
    volatile boolean hasFailed;

    Owned(String owner, TestCluster cluster) {
      this.owner = owner;
      this.cluster = cluster;
    }

    /** Keeps the folder, and names it in the failure. */
    void onThrown(Throwable failure) {
      if (!(failure instanceof TestAbortedException)) {
        hasFailed = true;
        Exception note = new Exception(cluster.describe());
        note.setStackTrace(new StackTraceElement[0]);
        failure.addSuppressed(note);
      }
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    prepare(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    prepare(context);
  }

  /** No callback sees the failure of a dynamic test, because its factory succeeds. */
  @Override
  public void interceptDynamicTest(Invocation<Void> test, DynamicTestInvocationContext dynamic, ExtensionContext context)
      throws Throwable {
    try {
      test.proceed();
    } catch (Throwable failure) {
      find(context).ifPresent(owned -> owned.onThrown(failure));
      throw failure;
    }
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    finish(context);
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    finish(context);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class;
  }

  @Override
  public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return find(context).orElseThrow(() -> new ParameterResolutionException(
        "the cluster has not started yet; take it as a parameter of a test or of a @BeforeEach method")).cluster;
  }

  /** A store also has the values of the enclosing classes. */
  private static Optional<Owned> find(ExtensionContext context) {
    return Optional.ofNullable(context.getStore(NAMESPACE).get(Owned.class, Owned.class));
  }

  private static void prepare(ExtensionContext context) {
    require(versionsAt(context).isEmpty() || AnnotationSupport.isAnnotated(context.getElement(), FlotillaTest.class),
        "it must be on the same class or method as @MachineVersion");
    AnnotationSupport.findAnnotation(context.getElement(), FlotillaTest.class).ifPresent(wanted ->
        context.getStore(NAMESPACE).put(Owned.class, new Owned(context.getUniqueId(), create(wanted, context))));
    find(context).ifPresent(owned -> owned.cluster.prepareForTest());
  }

  private static TestCluster create(FlotillaTest wanted, ExtensionContext context) {
    require(wanted.nodes() >= 1 && wanted.nodes() <= MAX_NODES, "nodes = " + wanted.nodes() + ": must be from 1 to " + MAX_NODES);
    require(!wanted.processes() || wanted.machines().length == 0, "machines need nodes in the test's JVM; remove processes = true");
    checkJvm(wanted);
    Map<String, Integer> versions = versionsOf(wanted, context);
    Nodes nodes = wanted.processes() ? new ProcessNodes(context.getConfigurationParameter(ProcessNodes.HOME_PROPERTY))
        : new EmbeddedNodes(List.of(wanted.machines()), versions);
    try {
      return new TestCluster(nodes, wanted.nodes(), List.of(wanted.config()), Files.createTempDirectory("flotilla-test-"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary folder for the cluster", e);
    }
  }

  private static List<MachineVersion> versionsAt(ExtensionContext context) {
    return AnnotationSupport.findRepeatableAnnotations(context.getElement(), MachineVersion.class);
  }

  private static Map<String, Integer> versionsOf(FlotillaTest wanted, ExtensionContext context) {
    Map<String, Integer> versions = new HashMap<>();
    for (MachineVersion given : versionsAt(context)) {
      require(Stream.of(wanted.machines()).anyMatch(machine -> machine.name().equals(given.name())),
          "@MachineVersion names '" + given.name() + "', which is not among the machines");
      versions.put(given.name(), given.version());
    }
    return versions;
  }

  private static void checkJvm(FlotillaTest wanted) {
    int java = Runtime.version().feature();
    boolean hasEmbedded = FlotillaExtension.class.getResource("/io/flotilla/embedded/FlotillaNode.class") != null;
    require(wanted.processes() || java >= EMBEDDED_JAVA,
        "nodes in the test's JVM need Java " + EMBEDDED_JAVA + ", and this is Java " + java + "; add processes = true");
    require(wanted.processes() || hasEmbedded,
        "nodes in the test's JVM need flotilla-embedded; remove its exclusion, or add processes = true");
    if (java < EMBEDDED_JAVA && hasEmbedded) { // It harms only an application that uses Pekko.
      System.getLogger(FlotillaTest.class.getName()).log(System.Logger.Level.WARNING, "On Java " + java
          + ", exclude io.flotilla:flotilla-embedded from the dependency flotilla-junit. Otherwise an actor system of your own"
          + " fails with UnsupportedClassVersionError.");
    }
  }

  private static void require(boolean holds, String rule) {
    if (!holds) {
      throw new ExtensionConfigurationException("@FlotillaTest: " + rule);
    }
  }

  private static void finish(ExtensionContext context) throws IOException {
    Owned owned = find(context).orElse(null);
    if (owned == null) {
      return;
    }
    context.getExecutionException().ifPresent(owned::onThrown);
    if (owned.owner.equals(context.getUniqueId())) {
      owned.cluster.stop();
      if (!owned.hasFailed) {
        delete(owned.cluster.folder());
      }
    }
  }

  /** This extension has created the folder. Links in it are not followed. */
  static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
