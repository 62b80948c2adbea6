package io.flotilla.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Flotilla;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

/** Calls Spring's test framework directly, because its extension needs JUnit 6. */
@Tag("slow")
@Tag("clients")
class SpringContextsTest {
  @Configuration
  static class Shop {
    long lastWrite;

    @Bean
    Flotilla store(Environment environment) {
      return Flotilla.at(environment.getRequiredProperty("flotilla.urls", String[].class)).connect();
    }

    @Bean
    DisposableBean writeAtTheEnd(Flotilla store) {
      return () -> lastWrite = store.add("writes", 1);
    }
  }

  @ContextConfiguration(classes = Shop.class)
  @FlotillaTest(config = "flotilla.cluster.groups = 2")
  @SharedCluster
  static class Orders {
    @SuppressWarnings("ClassCanBeStatic") // Nested tests are inner classes.
    class Refunds {}
  }

  static class Invoices extends Orders {}

  @FlotillaTest(config = "flotilla.cluster.groups = many")
  static class Broken extends Orders {}

  @Test
  void classesShareAContextWhoseClusterOutlivesItsBeans() throws IOException {
    TestContext orders = contextOf(Orders.class);
    Shop shop = orders.getApplicationContext().getBean(Shop.class);
    assertThat(contextOf(Invoices.class).getApplicationContext()).isSameAs(orders.getApplicationContext());
    assertThat(contextOf(Orders.Refunds.class).getApplicationContext()).isSameAs(orders.getApplicationContext());
    ClusterInUse ofJUnit = ClusterInUse.acquire(ClusterSpec.of(Invoices.class).orElseThrow(), Optional.empty());
    ofJUnit.cluster().client().add("writes", 1);

    ofJUnit.release();
    orders.markApplicationContextDirty(null);

    assertThat(shop.lastWrite).isEqualTo(2);
    assertThat(ofJUnit.cluster().folder()).doesNotExist();
  }

  @Test
  void aContextReleasesAClusterThatCannotStart() throws IOException {
    ClusterSpec spec = ClusterSpec.of(Broken.class).orElseThrow();
    ClusterInUse first = ClusterInUse.acquire(spec, Optional.empty());
    assertThatThrownBy(contextOf(Broken.class)::getApplicationContext).hasStackTraceContaining("flotilla.cluster.groups");
    first.release();

    ClusterInUse second = ClusterInUse.acquire(spec, Optional.empty());
    second.release();
    ClusterInUse.delete(first.cluster().folder());
    assertThat(second).isNotSameAs(first);
  }

  @Test
  void anUnsharedClusterLeavesTheContextAlone() {
    assertThat(new SpringContexts().createContextCustomizer(FlotillaExtensionTest.class, List.of())).isNull();
  }

  private static TestContext contextOf(Class<?> testClass) {
    return new TestContextManager(testClass).getTestContext();
  }
}
