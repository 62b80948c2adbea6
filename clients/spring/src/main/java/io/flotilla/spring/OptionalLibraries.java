package io.flotilla.spring;

import org.springframework.util.ClassUtils;

/** The libraries that the application must add for some beans. */
final class OptionalLibraries {
  static final String ANY_INTEGRATION = "org.springframework.integration.support.locks.LockRegistry";
  static final String INTEGRATION_7 = "org.springframework.integration.support.locks.DistributedLock";
  static final String SHEDLOCK = "net.javacrumbs.shedlock.core.LockProvider";
  static final String REGISTRY_NEEDS =
      "Flotilla's lock registry needs org.springframework.integration:spring-integration-core 7 or newer (Spring Boot 4)";

  private OptionalLibraries() {}

  /** Refuses settings that would have no effect. */
  static void check(Settings settings, ClassLoader loader) {
    if (!ClassUtils.isPresent(SHEDLOCK, loader)) {
      throwIfSet(settings, Settings.SHEDLOCK_PREFIX, "the lock provider needs net.javacrumbs.shedlock:shedlock-spring");
    }
    if (!ClassUtils.isPresent(INTEGRATION_7, loader)) {
      throwIfSet(settings, Settings.LOCKS_PREFIX, REGISTRY_NEEDS);
      throwIfSet(settings, Settings.LOCKS_TTL, REGISTRY_NEEDS);
      // Not an error, because the application may use its older Spring Integration for other things.
      if (ClassUtils.isPresent(ANY_INTEGRATION, loader)) {
        System.getLogger("io.flotilla.spring").log(System.Logger.Level.WARNING, REGISTRY_NEEDS + ", so it is not created");
      }
    }
  }

  private static void throwIfSet(Settings settings, String name, String reason) {
    if (settings.text(name).isPresent()) {
      throw new StartupException(name + " has no effect: " + reason);
    }
  }
}
