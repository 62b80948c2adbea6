package io.flotilla.etcd.socket;

import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.wire.EtcdError;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The head of a request in either version of HTTP.
 *
 * @param target the path with its query
 * @param headers finds the value for a name in lower case, or null
 */
record Head(String method, String target, Function<String, CharSequence> headers, Peer peer, CallReport report) {
  private static final Pattern TIMEOUT = Pattern.compile("[0-9]{1,8}[HMSmun]");
  private static final Map<Character, ChronoUnit> UNITS =
      Map.of('H', ChronoUnit.HOURS, 'M', ChronoUnit.MINUTES, 'S', ChronoUnit.SECONDS,
      'm', ChronoUnit.MILLIS, 'u', ChronoUnit.MICROS, 'n', ChronoUnit.NANOS);
  private static final String BEARER = "Bearer ";

  String path() {
    int query = target.indexOf('?');
    return query < 0 ? target : target.substring(0, query);
  }

  /** The values of a parameter in the query. One without an equals sign has an empty value. */
  List<String> parameter(String name) {
    try {
      return new QueryStringDecoder(target).parameters().getOrDefault(name, List.of());
    } catch (IllegalArgumentException _) {
      throw EtcdError.invalid("the query has a malformed percent sign").exception();
    }
  }

  Optional<String> header(String name) {
    CharSequence value = headers.apply(name);
    return value == null ? Optional.empty() : Optional.of(value.toString());
  }

  /** The JSON gateway has other names for gRPC's headers. */
  Metadata metadata() {
    Optional<String> token = header("token").or(() -> header("authorization")).filter(value -> !value.isEmpty())
        .map(value -> value.startsWith(BEARER) ? value.substring(BEARER.length()) : value);
    boolean requiresLeader =
        header("hasleader").or(() -> header("grpc-metadata-hasleader")).filter("true"::equals).isPresent();
    return new Metadata(peer.address.host(), token, peer.certificateName, requiresLeader, header("grpc-timeout").map(Head::timeoutOf));
  }

  private static Duration timeoutOf(String text) {
    if (!TIMEOUT.matcher(text).matches()) {
      throw EtcdError.invalid("grpc-timeout must be up to 8 digits and a unit, such as 5S").exception();
    }
    return Duration.of(Long.parseLong(text, 0, text.length() - 1, 10), UNITS.get(text.charAt(text.length() - 1)));
  }
}
