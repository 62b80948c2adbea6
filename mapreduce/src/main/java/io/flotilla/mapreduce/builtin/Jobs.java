package io.flotilla.mapreduce.builtin;

import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.text.Causes;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Finds, creates and configures the job that a {@link JobSpec} names. */
public final class Jobs {
  private static final SortedMap<String, Supplier<Job<?, ?, ?, ?, ?, ?>>> BUILT_IN = new TreeMap<>(
      Map.of("wordcount", WordCount::new, "grep", Grep::new, "index", InvertedIndex::new, "sort", Sort::new));

  private Jobs() {}

  /**
   * Creates a built-in job.
   *
   * @throws JobRefusedException if no built-in job has this name, or a parameter is wrong
   */
  public static Job<?, ?, ?, ?, ?, ?> builtIn(JobSpec spec) throws JobRefusedException {
    Supplier<Job<?, ?, ?, ?, ?, ?>> maker = BUILT_IN.get(spec.job());
    if (maker == null) {
      throw JobRefusedException.invalid("there is no built-in job \"%s\": must be one of %s, or a class in a jar"
          .formatted(spec.job(), String.join(", ", BUILT_IN.keySet())));
    }
    return configured(maker.get(), spec);
  }

  /**
   * Creates a user's job. This runs the user's code, so it must not be called in a node's JVM.
   *
   * @param loader finds the classes in the jar
   * @throws JobRefusedException if the class is missing, is not a job or cannot be instantiated, or if a parameter is wrong
   */
  public static Job<?, ?, ?, ?, ?, ?> load(JobSpec spec, ClassLoader loader) throws JobRefusedException {
    Class<?> type = find(spec, loader);
    if (!Job.class.isAssignableFrom(type)) {
      throw JobRefusedException.invalid("class %s is not a job: it does not implement %s".formatted(spec.job(), Job.class.getName()));
    }
    if (type.isInterface() || Modifier.isAbstract(type.getModifiers()) || !Modifier.isPublic(type.getModifiers())) {
      throw JobRefusedException.invalid("class %s must be public and neither abstract nor an interface".formatted(spec.job()));
    }
    try {
      return configured((Job<?, ?, ?, ?, ?, ?>) type.getConstructor().newInstance(), spec);
    } catch (NoSuchMethodException e) {
      throw JobRefusedException.invalid("class %s has no public constructor without arguments".formatted(spec.job()));
    } catch (InvocationTargetException e) {
      throw JobRefusedException.invalid("the constructor of class %s fails: %s".formatted(spec.job(), Causes.describe(e.getCause())));
    } catch (ReflectiveOperationException | LinkageError e) {
      throw JobRefusedException.invalid("class %s cannot be instantiated: %s".formatted(spec.job(), Causes.describe(e)));
    }
  }

  private static Class<?> find(JobSpec spec, ClassLoader loader) throws JobRefusedException {
    try {
      return Class.forName(spec.job(), false, loader);
    } catch (ClassNotFoundException _) {
      throw JobRefusedException.invalid("class %s is not in %s".formatted(spec.job(), spec.jar().orElse("the class path")));
    } catch (LinkageError e) {
      throw JobRefusedException.invalid("class %s in %s does not load: %s".formatted(spec.job(), spec.jar().orElse("the class path"), e));
    }
  }

  private static Job<?, ?, ?, ?, ?, ?> configured(Job<?, ?, ?, ?, ?, ?> job, JobSpec spec) throws JobRefusedException {
    try {
      job.configure(spec.withoutOptions().params());
    } catch (IllegalArgumentException e) {
      throw JobRefusedException.invalid("job %s: %s".formatted(spec.job(), e.getMessage()));
    } catch (RuntimeException | LinkageError e) {
      throw JobRefusedException.invalid("job %s failed to read its parameters: %s".formatted(spec.job(), Causes.describe(e)));
    }
    return job;
  }
}
