package io.flotilla.spring;

import io.flotilla.client.Flotilla;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;

/**
 * Makes Spring destroy the application's schedulers and executors before the client and the adapters for locks. A scheduler
 * waits for its tasks or interrupts them, and they still need the client to unlock. Spring does not know that.
 */
record ShutdownOrder(ConfigurableListableBeanFactory beans) implements SmartInitializingSingleton {
  @Override
  public void afterSingletonsInstantiated() {
    List<String> runners = Stream.concat(namesOf(TaskScheduler.class), namesOf(Executor.class)).toList();
    for (String used : namesOf(Flotilla.class).flatMap(this::withAdapters).toList()) {
      runners.forEach(runner -> beans.registerDependentBean(used, runner));
    }
  }

  /** The adapters are found by their package, because their classes need libraries that may be missing. */
  private Stream<String> withAdapters(String client) {
    return Stream.concat(Stream.of(client), Arrays.stream(beans.getDependentBeans(client)).filter(name -> {
      Object bean = beans.getSingleton(name);
      return bean != null && bean.getClass().getPackageName().equals(getClass().getPackageName());
    }));
  }

  private Stream<String> namesOf(Class<?> type) {
    return Arrays.stream(beans.getBeanNamesForType(type, false, false));
  }
}
