package io.flotilla.http;

/**
 * Thrown when a request is refused. {@code Api} turns its {@link Problem} into the response. It has no stack trace, because a flood of
 * invalid requests is expected and must stay cheap.
 */
public final class RefusedException extends RuntimeException {
  private final transient Problem problem;

  public RefusedException(Problem problem) {
    super(problem.detail(), null, false, false);
    this.problem = problem;
  }

  public Problem problem() {
    return problem;
  }
}
