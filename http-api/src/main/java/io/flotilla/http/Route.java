package io.flotilla.http;

import java.util.Objects;
import java.util.concurrent.CompletionStage;

/**
 * One method on one path of the REST API. The server checks the caller against {@code required} before the handler runs.
 *
 * @param isLoad whether its requests count as the load of clients in the console's charts
 * @param isProbe whether it is also served beyond the limit of connections
 * @param epilogue sees each response of the route, even the refusals that the handler never saw
 */
public record Route(String method, PathTemplate template, RequiredPermission required, Handler handler, boolean isLoad,
    boolean isProbe, Epilogue epilogue) {
  /** Answers a request, or throws a {@link RefusedException}. It must not block. */
  @FunctionalInterface
  public interface Handler {
    CompletionStage<Response> handle(Call call);
  }

  /** Returns the response that is sent. */
  @FunctionalInterface
  public interface Epilogue {
    Response apply(Call call, Response response);
  }

  public Route {
    Objects.requireNonNull(required, () -> "%s %s must have a permission".formatted(method, template));
  }

  /** It also answers HEAD. */
  public static Route get(String template, RequiredPermission required, Handler handler) {
    return of("GET", template, required, handler);
  }

  public static Route put(String template, RequiredPermission required, Handler handler) {
    return of("PUT", template, required, handler);
  }

  public static Route post(String template, RequiredPermission required, Handler handler) {
    return of("POST", template, required, handler);
  }

  public static Route delete(String template, RequiredPermission required, Handler handler) {
    return of("DELETE", template, required, handler);
  }

  private static Route of(String method, String template, RequiredPermission required, Handler handler) {
    return new Route(method, PathTemplate.of(template), required, handler, false, false, (_, response) -> response);
  }

  public Route asLoad() {
    return new Route(method, template, required, handler, true, isProbe, epilogue);
  }

  /** Its requests wait on purpose, so they are never logged as slow. */
  public Route asWaiting() {
    Handler waiting = call -> {
      call.request().report().markWaiting();
      return handler.handle(call);
    };
    return new Route(method, template, required, waiting, isLoad, isProbe, epilogue);
  }

  public Route asProbe() {
    return new Route(method, template, required, handler, isLoad, true, epilogue);
  }

  public Route withEpilogue(Epilogue other) {
    return new Route(method, template, required, handler, isLoad, isProbe, other);
  }

  @Override
  public String toString() {
    return method + " " + template;
  }
}
