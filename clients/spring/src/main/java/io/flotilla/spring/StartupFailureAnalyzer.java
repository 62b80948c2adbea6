package io.flotilla.spring;

import io.flotilla.client.Flotilla;
import java.util.Set;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.Order;
import org.springframework.util.ClassUtils;

/** Replaces the stack trace of a failed start with one line. */
@Order(0) // Before Boot's general analysis of a missing bean.
final class StartupFailureAnalyzer implements FailureAnalyzer {
  private static final Set<String> REGISTRY_TYPES =
      Set.of(OptionalLibraries.ANY_INTEGRATION, OptionalLibraries.INTEGRATION_7, "io.flotilla.spring.FlotillaLockRegistry");

  @Override
  public FailureAnalysis analyze(Throwable failure) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    if (cause instanceof StartupException) {
      return new FailureAnalysis(cause.getMessage(), null, cause);
    }
    String missing = missingType(cause);
    if (REGISTRY_TYPES.contains(missing) && !ClassUtils.isPresent(OptionalLibraries.INTEGRATION_7, null)) {
      return new FailureAnalysis(OptionalLibraries.REGISTRY_NEEDS, null, cause);
    }
    if (missing.equals(Flotilla.class.getName()) || missing.equals("io.flotilla.spring.FlotillaLockRegistry")) {
      return new FailureAnalysis(cause.getMessage(), "Set flotilla.urls, or define the bean yourself.", cause);
    }
    return null;
  }

  private static String missingType(Throwable cause) {
    if (cause instanceof NoSuchBeanDefinitionException bean && bean.getNumberOfBeansFound() == 0) {
      return bean.getBeanType() == null ? "" : bean.getBeanType().getName();
    }
    return cause instanceof ClassNotFoundException ? String.valueOf(cause.getMessage()) : "";
  }
}
