package io.flotilla.spring;

import io.flotilla.client.Flotilla;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The part of the health indicator that is the same in Boot 3 and 4. */
final class HealthCheck {
  /** Longer than an election, and much shorter than the client's default timeout. */
  private static final int LIMIT_SECONDS = 3;

  private HealthCheck() {}

  /** Empty if the client works. */
  static Optional<String> problemOf(Flotilla client) {
    CompletableFuture<Void> ping = client.async().ping();
    try {
      ping.get(LIMIT_SECONDS, TimeUnit.SECONDS);
      return Optional.empty();
    } catch (ExecutionException e) {
      return Optional.of(e.getCause().getMessage());
    } catch (TimeoutException e) {
      return Optional.of("no result within " + LIMIT_SECONDS + " s: the nodes are unreachable, overloaded or without a quorum");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("the check was interrupted");
    } finally {
      ping.cancel(false);
    }
  }

  /** Replaces {@code @ConditionalOnEnabledHealthIndicator}, which is in different libraries in Boot 3 and 4. */
  static final class IsEnabled extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Environment environment = context.getEnvironment();
      boolean byDefault = environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
      boolean isEnabled = environment.getProperty("management.health.flotilla.enabled", Boolean.class, byDefault);
      return new ConditionOutcome(isEnabled, "management.health.flotilla.enabled is " + isEnabled);
    }
  }
}
