import module java.base;

/** Keeps a number of calls outstanding: each answer starts the next call. */
final class Outstanding {
  private Outstanding() {}

  /** Calls a second. Fails if a call fails. */
  static double rate(int outstanding, Duration duration, Supplier<CompletionStage<?>> call) {
    long startNanos = System.nanoTime();
    long calls = run(outstanding, () -> System.nanoTime() - startNanos < duration.toNanos(), call);
    return calls * 1e9 / (System.nanoTime() - startNanos);
  }

  /** Returns the number of calls. */
  private static long run(int outstanding, BooleanSupplier continues, Supplier<CompletionStage<?>> call) {
    List<CompletableFuture<Long>> loops = Stream.generate(CompletableFuture<Long>::new).limit(outstanding).toList();
    loops.forEach(result -> loop(continues, call, 0, result));
    return loops.stream().mapToLong(CompletableFuture::join).sum();
  }

  private static void loop(BooleanSupplier continues, Supplier<CompletionStage<?>> call, long calls,
      CompletableFuture<Long> result) {
    if (!continues.getAsBoolean()) {
      result.complete(calls);
      return;
    }
    call.get().thenRun(() -> loop(continues, call, calls + 1, result)).exceptionally(failure -> {
      result.completeExceptionally(failure);
      return null;
    });
  }
}
