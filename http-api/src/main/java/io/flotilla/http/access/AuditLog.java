package io.flotilla.http.access;

import io.flotilla.etcd.gateway.Audit;
import io.flotilla.http.Call;
import io.flotilla.http.Json;
import io.flotilla.http.Problem;
import io.flotilla.http.Request;
import io.flotilla.http.RequiredPermission;
import io.flotilla.s3.S3Keys;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs logins, refusals, backups and administrative changes as JSON, without tokens, queries and bodies. Thread-safe. */
public final class AuditLog {
  public static final String LOGGER = "flotilla.audit";

  private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
  /** A user may put a whole token where its id belongs. */
  private static final Pattern SECRET = Pattern.compile("\\p{XDigit}{32,}");
  private static final int MAX_PATH_LENGTH = 256;
  /** In a minute. Otherwise any name could push the other lines out of the log. */
  private static final int MAX_LOGINS = 60;

  private record Line(String time, String address, String name, String token, String request, int status) {}

  private final MinuteCounts repeats = new MinuteCounts();

  static String addressOf(Request request) {
    return request.clientAddress().getHostAddress();
  }

  public void onAnswered(Call call, int status) {
    boolean isRefusal = status == Problem.Kind.UNAUTHORIZED.status || status == Problem.Kind.FORBIDDEN.status
        || status == Problem.Kind.TOO_MANY_FAILURES.status;
    if (isRefusal ? count(call, status) == 1 : isAdministrative(call) && !isRepeatedLogin(call, status)) {
      write(addressOf(call.request()), call.caller().name(), call.caller().tokenId(),
          call.route().method() + " /" + shown(String.join("/", call.target().segments())), status);
    }
  }

  void onRefused(S3Keys.Refusal refusal) {
    if (repeats.add(List.of(refusal.address(), refusal.name(), refusal.call(), refusal.code()).toString()) == 1) {
      write(refusal.address(), refusal.name(), refusal.accessKeyId(),
          "%s %s (%s)".formatted(refusal.call(), shown(refusal.resource()), refusal.code()), Problem.Kind.FORBIDDEN.status);
    }
  }

  void onRefused(Audit.Event event) {
    if (repeats.add(event.toString()) == 1) {
      write(event);
    }
  }

  static void write(Audit.Event event) {
    write(event.address(), shown(event.name()), event.tokenId(), event.request(), event.code().httpStatus());
  }

  private static String shown(String path) {
    String hidden = SECRET.matcher(path).replaceAll("...");
    return hidden.substring(0, Math.min(hidden.length(), MAX_PATH_LENGTH));
  }

  private static void write(String address, String name, String token, String request, int status) {
    Line line = new Line(Instant.now().toString(), address, name, token, request, status);
    LOG.info("{}", new String(Json.write(line), StandardCharsets.UTF_8));
  }

  /** Logging in and out are the changes that any name may make. */
  private boolean isRepeatedLogin(Call call, int status) {
    return call.route().required() == RequiredPermission.NAME && count(call, status) > MAX_LOGINS;
  }

  private long count(Call call, int status) {
    return repeats.add(List.of(addressOf(call.request()), call.caller().name(), call.route(), status).toString());
  }

  private static boolean isAdministrative(Call call) {
    boolean isBackup = call.route().template().toString().equals("/v1/backup");
    return (!call.isRead() || isBackup) && switch (call.route().required()) {
      case NAME, OPERATE, JOBS, ADMIN -> true;
      case NOTHING, READ, WRITE -> false;
    };
  }
}
