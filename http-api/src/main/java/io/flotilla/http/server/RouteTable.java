package io.flotilla.http.server;

import io.flotilla.http.PathTemplate;
import io.flotilla.http.Route;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the route of a request. Immutable. */
final class RouteTable {
  private static final List<String> METHODS = List.of("GET", "PUT", "POST", "DELETE");

  /** The routes with one template, by method. */
  record Resource(PathTemplate template, Map<String, Route> routes) {
    /** The methods, in the format of the {@code Allow} header. */
    String allow() {
      return METHODS.stream().filter(routes::containsKey).collect(Collectors.joining(", ")).replace("GET", "GET, HEAD");
    }
  }

  /** The narrowest first. */
  private final List<Resource> resources;

  /** Throws an {@link IllegalArgumentException} if a request could belong to two of the routes. */
  RouteTable(List<Route> routes) {
    Map<PathTemplate, Map<String, Route>> byTemplate = new LinkedHashMap<>();
    for (Route route : routes) {
      byTemplate.keySet().stream().filter(other -> !other.equals(route.template()) && other.conflictsWith(route.template()))
          .findFirst().ifPresent(other -> {
            throw new IllegalArgumentException("the route %s overlaps with %s".formatted(route, other));
          });
      if (byTemplate.computeIfAbsent(route.template(), _ -> new HashMap<>()).put(route.method(), route) != null) {
        throw new IllegalArgumentException("the route %s exists twice".formatted(route));
      }
    }
    resources = byTemplate.entrySet().stream().map(entry -> new Resource(entry.getKey(), Map.copyOf(entry.getValue())))
        .sorted(Comparator.comparingLong(resource -> -resource.template().words())).toList();
  }

  /** A suffix counts only for its own methods. So {@code GET /v1/kv/log/append} reads the key {@code log/append}. */
  Optional<Resource> find(List<String> path, String method) {
    for (Resource resource : resources) {
      if (resource.template.matches(path) && (!resource.template.hasSuffix() || resource.routes.containsKey(method))) {
        return Optional.of(resource);
      }
    }
    return Optional.empty();
  }
}
