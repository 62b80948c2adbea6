package io.flotilla.http;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.StreamSupport;
import org.apache.pekko.http.javadsl.model.HttpHeader;

/** The header {@code Flotilla-As-Of}: the number of the registry or of the names that an operator's client has read before its request. */
public final class AsOfHeader {
  private static final String NAME = "Flotilla-As-Of";

  private AsOfHeader() {}

  public static OptionalLong of(Call call) {
    List<HttpHeader> given = StreamSupport.stream(call.request().getHeaders().spliterator(), false)
        .filter(header -> header.name().equalsIgnoreCase(NAME)).toList();
    if (given.size() > 1) {
      throw Problem.badRequest("header %s: given more than once".formatted(NAME)).refused();
    }
    return given.stream().mapToLong(header -> Numbers.parse("header " + NAME, header.value().strip(), 0, Long.MAX_VALUE)).findFirst();
  }

  /** For a change that cannot obey the header. Otherwise its client would rely on a protection that it lacks. */
  public static void checkAbsent(Call call) {
    if (of(call).isPresent()) {
      throw Problem.badRequest("header %s: not allowed for %s".formatted(NAME, call.route())).refused();
    }
  }
}
