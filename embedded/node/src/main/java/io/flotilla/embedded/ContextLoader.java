package io.flotilla.embedded;

import java.util.concurrent.Executor;

/**
 * Runs code with a context class loader. The node's threads have Flotilla's loader. In a container or a plugin, that one
 * cannot find the application's classes, which serializers and {@code ServiceLoader} look up through the thread.
 */
record ContextLoader(ClassLoader loader) {
  static final ContextLoader FLOTILLA = new ContextLoader(ContextLoader.class.getClassLoader());

  @FunctionalInterface
  interface Code<T, E extends Exception> {
    T call() throws E;
  }

  /** The calling thread's loader, unless it lacks Flotilla's classes, as that of a pool's thread may. */
  static ContextLoader ofCaller() {
    return new ContextLoader(Thread.currentThread().getContextClassLoader()).orThatOf(ContextLoader.class);
  }

  /** This loader if it finds the class, and otherwise the class's own. */
  ContextLoader orThatOf(Class<?> type) {
    return finds(type.getNestHost()) ? this : new ContextLoader(type.getClassLoader()); // No loader finds a lambda by name.
  }

  private boolean finds(Class<?> type) {
    try {
      return Class.forName(type.getName(), false, loader).equals(type);
    } catch (ClassNotFoundException _) {
      return false;
    }
  }

  <T, E extends Exception> T call(Code<T, E> code) throws E {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return code.call();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** Gives this loader to the tasks of an executor. */
  Executor on(Executor executor) {
    return task -> executor.execute(() -> call(() -> {
      task.run();
      return null;
    }));
  }
}
