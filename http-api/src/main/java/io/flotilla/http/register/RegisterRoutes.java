package io.flotilla.http.register;

import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import io.flotilla.http.Call;
import io.flotilla.http.Caller;
import io.flotilla.http.HttpContext;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.http.WriteHeaders;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** {@code /v1/registers}. A register needs the permissions of the key with the same name. */
public final class RegisterRoutes {
  private final RegisterClient client;
  private final HttpContext http;

  public RegisterRoutes(RegisterClient client, HttpContext http) {
    this.client = client;
    this.http = http;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/registers/{name...}", RequiredPermission.READ, http.throttled().reading(this::get)).asLoad(),
        Route.put("/v1/registers/{name...}", RequiredPermission.WRITE, this::put).asLoad(),
        Route.delete("/v1/registers/{name...}", RequiredPermission.WRITE, http.throttled().writing(0, this::delete)).asLoad(),
        Route.get("/v1/registers", RequiredPermission.READ, this::list));
  }

  private CompletionStage<Response> get(Call call) {
    String name = permittedName(call);
    checkHeaders(call);
    call.query();
    return execute(new RegisterRequest.Get(name));
  }

  private CompletionStage<Response> put(Call call) {
    String name = permittedName(call);
    checkHeaders(call);
    OptionalLong version = versionOf(call);
    return http.bodies().read(call.request(), "value", RegisterRequest.MAX_VALUE_BYTES,
        value -> http.throttled().write(call, value.length, () -> execute(new RegisterRequest.Put(name, value, version))));
  }

  private CompletionStage<Response> delete(Call call) {
    String name = permittedName(call);
    checkHeaders(call);
    return execute(new RegisterRequest.Delete(name, versionOf(call)));
  }

  private CompletionStage<Response> list(Call call) {
    checkHeaders(call);
    call.query();
    return client.list()
        .thenApply(reply -> reply instanceof RegisterReply.Listed all ? readableBy(call.caller(), all) : reply)
        .thenApply(RegisterAnswers::of)
        .thenApply(call.reads()::counted);
  }

  private CompletionStage<Response> execute(RegisterRequest request) {
    return client.execute(request).thenApply(RegisterAnswers::of);
  }

  private static RegisterReply readableBy(Caller caller, RegisterReply.Listed all) {
    List<String> names = all.names().stream().filter(caller.permissions()::mayRead).toList();
    return new RegisterReply.Listed(names, all.acceptors(), all.epoch());
  }

  private static String permittedName(Call call) {
    String name = call.text("name");
    call.caller().checkKey("name", name, !call.isRead());
    return name;
  }

  private static OptionalLong versionOf(Call call) {
    return call.query("version").number("version", 0, Long.MAX_VALUE);
  }

  /** These headers work for keys. If they were ignored here, a client would rely on a protection that it lacks. */
  private static void checkHeaders(Call call) {
    WriteHeaders headers = WriteHeaders.of(call);
    String rule = "not allowed for registers; give a write the query parameter version instead";
    headers.checkUnstamped(rule);
    headers.checkUnconditional(rule);
  }
}
