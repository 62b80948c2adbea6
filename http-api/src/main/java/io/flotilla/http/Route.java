package io.flotilla.http;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Every path of the REST API, with its methods. */
enum Route {
  KEY("/v1/kv/{key}", "GET", "PUT", "DELETE"),
  APPEND("/v1/kv/{key}/append", "POST"),
  SCAN("/v1/kv", "GET"),
  BATCH("/v1/batch", "POST"),
  TRANSACTIONS("/v1/transactions", "GET"),
  LEASES("/v1/leases", "POST"),
  LEASE("/v1/leases/{lease}", "GET", "DELETE"),
  KEEP_ALIVE("/v1/leases/{lease}/keepalive", "POST"),
  LOCKS("/v1/locks", "GET"),
  LOCK("/v1/locks/{name}", "GET", "POST", "DELETE"),
  WATCH("/v1/watch", "GET"),
  CLUSTER("/v1/cluster", "GET"),
  RESTORED("/v1/cluster/restored", "POST"),
  UPGRADE("/v1/cluster/upgrade", "GET", "POST"),
  GROUPS("/v1/groups", "GET", "POST"),
  GROUP("/v1/groups/{group}", "GET", "DELETE"),
  LEADER("/v1/groups/{group}/leader", "POST"),
  MEMBERS("/v1/groups/{group}/members", "PUT"),
  GROUP_PIN("/v1/groups/{group}/pin", "DELETE"),
  BALANCE("/v1/balance", "GET", "PUT"),
  NODES("/v1/nodes", "GET"),
  SAMPLES("/v1/nodes/samples", "GET"),
  NODE("/v1/nodes/{node}", "GET", "DELETE"),
  DRAIN("/v1/nodes/{node}/drain", "POST"),
  PAUSE("/v1/nodes/{node}/pause", "POST"),
  RESUME("/v1/nodes/{node}/resume", "POST"),
  REPAIR("/v1/nodes/{node}/repair", "POST"),
  SHARDS("/v1/shards", "GET"),
  MOVE_SHARD("/v1/shards/{shard}/move", "POST"),
  SPLIT_SHARD("/v1/shards/{shard}/split", "POST"),
  MERGE_SHARD("/v1/shards/{shard}/merge", "POST"),
  SHARD_PIN("/v1/shards/{shard}/pin", "DELETE"),
  MOVES("/v1/moves", "GET"),
  MOVE("/v1/moves/{move}", "GET", "DELETE"),
  JOBS("/v1/mapreduce/jobs", "GET", "POST"),
  JOB("/v1/mapreduce/jobs/{job}", "GET", "DELETE"),
  ACCESS("/v1/access", "GET"),
  ACCESS_NAME("/v1/access/{name}", "PUT", "DELETE"),
  TOKENS("/v1/access/{name}/tokens", "POST"),
  TOKEN("/v1/access/{name}/tokens/{token}", "DELETE"),
  SESSION("/v1/session", "GET", "POST", "DELETE"),
  PAGE("/", "GET"),
  PAGE_FILE("/console/{file}", "GET"),
  LIVEZ("/livez", "GET"),
  READYZ("/readyz", "GET"),
  METRICS("/metrics", "GET");

  private static final Set<Route> WITHOUT_BODY = Set.of(DRAIN, RESUME, REPAIR, RESTORED, UPGRADE, KEEP_ALIVE, SESSION);

  private final String template;
  @SuppressWarnings("ImmutableEnumChecker")   // List.of is immutable, but its type does not show it
  private final List<String> methods;
  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> segments;

  Route(String template, String... methods) {
    this.template = template;
    this.methods = List.of(methods);
    this.segments = List.of(template.substring(1).split("/"));
  }

  /** The route of a path, or empty if no route matches. Only for POST, the last segment after a key names an operation. */
  static Optional<Route> of(Target target, String method) {
    List<String> path = target.segments();
    if (method.equals("POST") && path.size() >= APPEND.segments.size() && KEY.matches(path) && path.getLast().equals("append")) {
      return Optional.of(APPEND);
    }
    for (Route route : values()) {
      if (route.matches(path)) {
        return Optional.of(route);
      }
    }
    return Optional.empty();
  }

  private boolean matches(List<String> path) {
    boolean takesTheRest = this == KEY || this == LOCK;
    boolean matches = takesTheRest ? path.size() >= segments.size() : path.size() == segments.size();
    for (int i = 0; matches && i < segments.size(); i++) {
      matches = segments.get(i).startsWith("{") || segments.get(i).equals(path.get(i));
    }
    return matches;
  }

  String template() {
    return template;
  }

  /** Whether the route has this method. HEAD is allowed wherever GET is. */
  boolean allows(String method) {
    return methods.contains(method) || (method.equals("HEAD") && methods.contains("GET"));
  }

  /** Whether requests with this method have a body. */
  boolean takesBody(String method) {
    return method.equals("PUT") || (method.equals("POST") && !WITHOUT_BODY.contains(this));
  }

  /** The methods, in the format of the {@code Allow} header. */
  String allow() {
    String all = String.join(", ", methods);
    return methods.contains("GET") ? all.replace("GET", "GET, HEAD") : all;
  }
}
