package io.flotilla.junit;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives each class or method with {@link FlotillaTest} a cluster, from its start to its end. */
final class FlotillaExtension implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, ParameterResolver,
    InvocationInterceptor {
  private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(FlotillaExtension.class);

  /** A cluster with the id of the class or method that has asked for it. */
  private record Owned(String owner, ClusterInUse used) {}

  /** Keeps a shared cluster until JUnit closes its root store. */
  @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource.
  private record WholeRun(ClusterInUse used) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    @Override
    public void close() throws IOException {
      used.release();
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
      find(context).ifPresent(owned -> owned.used().onThrown(failure));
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
        "the cluster has not started yet; take it as a parameter of a test or of a @BeforeEach method")).used().cluster();
  }

  /** A store also has the values of the enclosing classes. */
  private static Optional<Owned> find(ExtensionContext context) {
    return Optional.ofNullable(context.getStore(NAMESPACE).get(Owned.class, Owned.class));
  }

  private static void prepare(ExtensionContext context) {
    context.getElement().flatMap(ClusterSpec::of).ifPresent(spec -> acquire(spec, context));
    find(context).ifPresent(owned -> owned.used().cluster().prepareForTest());
  }

  private static void acquire(ClusterSpec spec, ExtensionContext context) {
    Optional<String> home = context.getConfigurationParameter(ProcessNodes.HOME_PROPERTY);
    context.getStore(NAMESPACE).put(Owned.class, new Owned(context.getUniqueId(), ClusterInUse.acquire(spec, home)));
    if (spec.isShared()) {
      context.getRoot().getStore(NAMESPACE).getOrComputeIfAbsent(spec, key -> new WholeRun(ClusterInUse.acquire(spec, home)));
    }
  }

  private static void finish(ExtensionContext context) throws IOException {
    Owned owned = find(context).orElse(null);
    if (owned == null) {
      return;
    }
    context.getExecutionException().ifPresent(owned.used()::onThrown);
    if (owned.owner().equals(context.getUniqueId())) {
      owned.used().release();
    }
  }
}
