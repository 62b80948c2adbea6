package io.flotilla.http;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.kv.Key;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * A parsed request, for the handler of its route.
 *
 * @param method the method's name; HEAD is replaced by GET
 * @param route null if the path has none; no handler sees such a call
 */
record Call(Route route, String method, Target target, HttpRequest request, Caller caller) {
  private static final String MEDIA_TYPE = "application/json";

  Call from(Caller known) {
    return new Call(route, method, target, request, known);
  }

  QueryParameters query(String... allowed) {
    return QueryParameters.parse(target.query(), List.of(allowed));
  }

  /** The id of a group, a node or a shard: the third segment of the path. */
  String id(String name) {
    String id = target.text(2, name);
    if (!Registry.isValidId(id)) {
      throw Problem.badRequest("%s: must be %s, not '%s'".formatted(name, Registry.ID_RULE, id)).refused();
    }
    return id;
  }

  /** A key, or the name of a lock: the rest of the path, with its slashes. The caller must be allowed to use it. */
  Key key(String name) {
    List<String> rest = target.segments().subList(2, target.segments().size() - (route == Route.APPEND ? 1 : 0));
    return permitted(name, Keys.of(name, PercentEncoding.decodeSegment(name, rest.size() == 1 ? rest.getFirst() : String.join("/", rest))));
  }

  /** Refuses the request unless the caller may read the key, or write it if the method is not GET. */
  Key permitted(String place, Key key) {
    caller.checkKey(place, key.toString(), !method.equals("GET"));
    return key;
  }

  /** Refuses the request unless its Content-Type is JSON. */
  void checkJson() {
    String mediaType = request.entity().getContentType().mediaType().toString();
    if (!mediaType.equals(MEDIA_TYPE)) {
      throw Problem.of(Problem.Kind.UNSUPPORTED_MEDIA_TYPE, "Content-Type: must be %s, not '%s'".formatted(MEDIA_TYPE, mediaType))
          .refused();
    }
    request.getHeader("Content-Encoding").filter(coding -> !coding.value().equalsIgnoreCase("identity")).ifPresent(coding -> {
      throw Problem.of(Problem.Kind.UNSUPPORTED_MEDIA_TYPE, "Content-Encoding: '%s' is not supported".formatted(coding.value())).refused();
    });
  }
}
