package io.flotilla.http;

import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * One method on one path of the REST API. The server checks the caller against {@code required} before the handler runs.
 *
 * @param takesBody whether the handler reads the request's body. Otherwise the server drops the body first
 * @param isLoad whether its requests count as the load of clients in the console's charts
 * @param epilogue sees each response of the route, even the refusals that the handler never saw
 */
public record Route(String method, PathTemplate template, RequiredPermission required, boolean takesBody, Handler handler, boolean isLoad,
    Epilogue epilogue) {
  /** Answers a request, or throws a {@link RefusedException}. It must not block. */
  @FunctionalInterface
  public interface Handler {
    CompletionStage<HttpResponse> handle(Call call);
  }

  /** Returns the response that is sent. */
  @FunctionalInterface
  public interface Epilogue {
    HttpResponse apply(Call call, HttpResponse response);
  }

  public Route {
    Objects.requireNonNull(required, () -> "%s %s must have a permission".formatted(method, template));
  }

  /** It also answers HEAD. */
  public static Route get(String template, RequiredPermission required, Handler handler) {
    return of("GET", template, required, false, handler);
  }

  public static Route put(String template, RequiredPermission required, Handler handler) {
    return of("PUT", template, required, true, handler);
  }

  public static Route post(String template, RequiredPermission required, Handler handler) {
    return of("POST", template, required, true, handler);
  }

  public static Route postWithoutBody(String template, RequiredPermission required, Handler handler) {
    return of("POST", template, required, false, handler);
  }

  public static Route delete(String template, RequiredPermission required, Handler handler) {
    return of("DELETE", template, required, false, handler);
  }

  private static Route of(String method, String template, RequiredPermission required, boolean takesBody, Handler handler) {
    return new Route(method, PathTemplate.of(template), required, takesBody, handler, false, (_, response) -> response);
  }

  public Route asLoad() {
    return new Route(method, template, required, takesBody, handler, true, epilogue);
  }

  public Route withEpilogue(Epilogue other) {
    return new Route(method, template, required, takesBody, handler, isLoad, other);
  }

  @Override
  public String toString() {
    return method + " " + template;
  }
}
