package io.flotilla.junit;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;

/** Points the application context of a test with {@link SharedCluster} to that cluster. Spring finds it in {@code spring.factories}. */
final class SpringContexts implements ContextCustomizerFactory {
  @Override
  public ContextCustomizer createContextCustomizer(Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    return specOf(testClass).filter(ClusterSpec::isShared).map(Customizer::new).orElse(null);
  }

  /** A nested test without annotations has the cluster of its enclosing class. */
  private static Optional<ClusterSpec> specOf(Class<?> testClass) {
    Optional<ClusterSpec> own = ClusterSpec.of(testClass);
    return own.isEmpty() && ClassUtils.isInnerClass(testClass) ? specOf(testClass.getEnclosingClass()) : own;
  }

  /** Spring reuses a context for classes whose customizers are equal. */
  private record Customizer(ClusterSpec spec) implements ContextCustomizer {
    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      String name = SharedCluster.class.getName();
      ClusterInUse used = ClusterInUse.acquire(spec, Optional.ofNullable(System.getProperty(ProcessNodes.HOME_PROPERTY)));
      startOrRelease(used);
      // Spring destroys the first bean last. So the others can still release their locks when the JVM exits.
      ((DefaultSingletonBeanRegistry) context.getBeanFactory()).registerDisposableBean(name, used::release);
      Map<String, Object> urls = Map.of("flotilla.urls", String.join(",", used.cluster().urls()));
      context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(name, urls));
    }

    /** Spring destroys no beans of a context whose customizer has failed. */
    private static void startOrRelease(ClusterInUse used) {
      try {
        used.cluster().prepareForTest();
      } catch (RuntimeException | Error failure) {
        used.onThrown(failure);
        try {
          used.release();
        } catch (IOException e) {
          failure.addSuppressed(e);
        }
        throw failure;
      }
    }
  }
}
