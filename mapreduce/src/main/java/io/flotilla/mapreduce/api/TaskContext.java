package io.flotilla.mapreduce.api;

/** The context of a mapper or reducer. */
public interface TaskContext<K, V> {
  /**
   * Emits a pair. The pair is encoded at once, so the caller may reuse both objects. If the pair cannot be stored, the attempt fails, even if
   * the caller catches the exception.
   */
  void emit(K key, V value);

  /**
   * Adds to a counter of the job (§4.9 of the paper). Each task counts once, even if it has several attempts.
   *
   * @param name any text. {@link io.flotilla.mapreduce.job.Counters} lists the built-in counters, and the limit
   */
  void count(String name, long delta);
}
