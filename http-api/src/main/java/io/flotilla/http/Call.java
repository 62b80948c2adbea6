package io.flotilla.http;

import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Registry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A parsed request, for the handler of its route. */
public record Call(Route route, Target target, Request request, Caller caller) {
  private static final String MEDIA_TYPE = "application/json";
  private static final Pattern CHARSET = Pattern.compile(";\\s*charset=[^;]*");

  public Call from(Caller known) {
    return new Call(route, target, request, known);
  }

  /** Counts a large response against the memory of this call's connection and user. */
  public ReadAnswers reads() {
    return new ReadAnswers(request.memory().ofResponse());
  }

  /** Whether the method is GET or HEAD. */
  public boolean isRead() {
    return route.method().equals("GET");
  }

  public QueryParameters query(String... allowed) {
    return QueryParameters.parse(target.query(), List.of(allowed));
  }

  /** Refuses the request if it has this header more than once. */
  Optional<String> singleHeader(String name) {
    List<String> given = request.headers(name);
    if (given.size() > 1) {
      throw Problem.badRequest("header %s: given more than once".formatted(name)).refused();
    }
    return given.isEmpty() ? Optional.empty() : Optional.of(given.getFirst());
  }

  /** A parameter of the path, decoded. It is valid UTF-8. */
  public byte[] bytes(String parameter) {
    return QueryParameters.decodeSegment(parameter, route.template().valueIn(target.segments(), parameter));
  }

  public String text(String parameter) {
    return new String(bytes(parameter), StandardCharsets.UTF_8);
  }

  /** A parameter of the path that is the id of a group or a shard. */
  public String id(String parameter) {
    return checked(parameter, Registry::isValidId, Registry.ID_RULE);
  }

  /** The path's parameter {@code node}. */
  public String nodeId() {
    return checked("node", Registry::isValidNodeId, Registry.NODE_ID_RULE);
  }

  private String checked(String parameter, Predicate<String> isValid, String rule) {
    String id = text(parameter);
    if (!isValid.test(id)) {
      throw Problem.badRequest("%s: must be %s, not '%s'".formatted(parameter, rule, id)).refused();
    }
    return id;
  }

  /** A parameter of the path that is a UUID of the caller's choice. For another name, the result differs. */
  public UUID ownId(String parameter) {
    return WriteHeaders.sessionOf(caller, parameter, text(parameter));
  }

  /** The path's parameter {@code group}, which may also name the group of a service. */
  public String groupId() {
    return GroupKinds.isOfService(text("group")) ? text("group") : id("group");
  }

  /** Refuses the request unless its Content-Type is JSON. */
  public void checkJson() {
    checkMediaType(List.of(MEDIA_TYPE));
  }

  /** Refuses the request unless its body has one of these types, and is not compressed. */
  public void checkMediaType(List<String> allowed) {
    String mediaType = request.header("Content-Type").map(Call::withoutCharset).orElse(Answers.OCTET_STREAM);
    if (!allowed.contains(mediaType)) {
      throw Problem.of(Problem.Kind.UNSUPPORTED_MEDIA_TYPE,
          "Content-Type: must be %s, not '%s'".formatted(String.join(" or ", allowed), mediaType)).refused();
    }
    request.header("Content-Encoding").filter(coding -> !coding.equalsIgnoreCase("identity")).ifPresent(coding -> {
      throw Problem.of(Problem.Kind.UNSUPPORTED_MEDIA_TYPE, "Content-Encoding: '%s' is not supported".formatted(coding)).refused();
    });
  }

  private static String withoutCharset(String contentType) {
    String type = contentType.toLowerCase(Locale.ROOT);
    return type.indexOf(';') < 0 ? type : CHARSET.matcher(type).replaceFirst("").strip();
  }
}
