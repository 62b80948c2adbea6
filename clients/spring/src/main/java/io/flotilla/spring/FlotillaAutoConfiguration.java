package io.flotilla.spring;

import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaBuilder;
import io.flotilla.client.FlotillaListener;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Gives a Spring Boot application that sets {@code flotilla.urls} a client, and the adapters for the libraries that it has.
 * The application's own beans replace these. The class is public so that it can be excluded, imported or ordered.
 */
@AutoConfiguration(afterName = {
    "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration",
    "org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration"})
@Conditional(FlotillaAutoConfiguration.HasUrls.class)
public final class FlotillaAutoConfiguration {
  FlotillaAutoConfiguration() {}

  /** Unlike {@code @ConditionalOnProperty}, it also finds a YAML list. */
  static final class HasUrls extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
      boolean isSet = new Settings(context.getEnvironment()).urls().isPresent();
      return new ConditionOutcome(isSet, Settings.URLS + (isSet ? " is set" : " is not set"));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @Order(0) // The conditions of the other classes look for the client.
  static class Client {
    @Bean
    @Lazy(false) // Otherwise lazy initialization would hide a wrong setting until the first call.
    @ConditionalOnMissingBean
    Flotilla flotillaClient(ApplicationContext context, ObjectProvider<SslBundles> bundles,
        ObjectProvider<FlotillaListener> listener) {
      Settings settings = new Settings(context.getEnvironment());
      OptionalLibraries.check(settings, context.getClassLoader());
      FlotillaBuilder builder = ClientFactory.builder(settings, bundles::getObject);
      listener.ifAvailable(builder::listener);
      return ClientFactory.connect(builder, settings);
    }

    @Bean
    ShutdownOrder flotillaShutdownOrder(ConfigurableListableBeanFactory beans) {
      return new ShutdownOrder(beans);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ObservationRegistry.class)
  @ConditionalOnSingleCandidate(ObservationRegistry.class)
  static class Observations {
    @Bean
    @ConditionalOnMissingBean(FlotillaListener.class)
    FlotillaObservations flotillaObservations(ObservationRegistry registry) {
      return new FlotillaObservations(registry);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = OptionalLibraries.INTEGRATION_7)
  @ConditionalOnSingleCandidate(Flotilla.class)
  static class Locks {
    @Bean
    @ConditionalOnMissingBean(LockRegistry.class)
    FlotillaLockRegistry flotillaLockRegistry(Flotilla client, Environment environment) {
      Settings settings = new Settings(environment);
      String prefix = settings.text(Settings.LOCKS_PREFIX).orElse("locks/");
      Duration ttl = settings.get(Settings.LOCKS_TTL, Duration.class).orElse(FlotillaLockRegistry.DEFAULT_TTL);
      return Settings.checked(Settings.LOCKS_TTL, () -> new FlotillaLockRegistry(client, prefix, ttl));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = OptionalLibraries.SHEDLOCK)
  @ConditionalOnSingleCandidate(Flotilla.class)
  static class ShedLock {
    @Bean
    @ConditionalOnMissingBean(LockProvider.class)
    FlotillaLockProvider flotillaLockProvider(Flotilla client, Environment environment) {
      return new FlotillaLockProvider(client, new Settings(environment).text(Settings.SHEDLOCK_PREFIX).orElse("shedlock/"));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  @ConditionalOnSingleCandidate(Flotilla.class)
  @Conditional(HealthCheck.IsEnabled.class)
  static class Boot4Health {
    @Bean
    @ConditionalOnMissingBean(name = {"flotillaHealthIndicator", "flotillaHealthContributor"})
    HealthIndicator flotillaHealthIndicator(Flotilla client) {
      return () -> HealthCheck.problemOf(client)
          .map(problem -> Health.down().withDetail("error", problem))
          .orElseGet(Health::up).build();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
  @ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnSingleCandidate(Flotilla.class)
  @Conditional(HealthCheck.IsEnabled.class)
  static class Boot3Health {
    @Bean
    @ConditionalOnMissingBean(name = {"flotillaHealthIndicator", "flotillaHealthContributor"})
    org.springframework.boot.actuate.health.HealthIndicator flotillaHealthIndicator(Flotilla client) {
      return () -> HealthCheck.problemOf(client)
          .map(problem -> org.springframework.boot.actuate.health.Health.down().withDetail("error", problem))
          .orElseGet(org.springframework.boot.actuate.health.Health::up).build();
    }
  }
}
