package io.flotilla.http.server;

import io.flotilla.http.Problem;
import io.flotilla.http.ProtocolSettings;
import io.flotilla.http.RefusedException;
import io.flotilla.settings.SettingsReader;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.NetUtil;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a head must be like, beyond the checks of Netty's decoder. Each check throws a {@link RefusedException} that states its rule. */
final class HeadRules {
  /** What the request line has beside its target. */
  static final int AROUND_TARGET_BYTES = 32;
  /** The decoder accepts equal lengths in several lines. Without this factory, it would also accept a list in one line. */
  static final HttpHeadersFactory HEADERS = new HttpHeadersFactory() {
    @Override
    public HttpHeaders newHeaders() {
      return new DefaultHttpHeaders() {
        @Override
        public HttpHeaders add(CharSequence name, Object value) {
          if (HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name) && value.toString().contains(",")) {
            throw new IllegalArgumentException("Content-Length must be one number, not " + value);
          }
          return super.add(name, value);
        }
      };
    }

    @Override
    public HttpHeaders newEmptyHeaders() {
      return newHeaders();
    }
  };

  private static final String ALLOWED_METHODS = "GET, HEAD, PUT, POST, DELETE";
  /** A route refuses the other ones among these itself, and says which it allows. */
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS", "PATCH", "TRACE");
  private static final int MAX_METHOD_BYTES = 15;
  private static final int TLS_HANDSHAKE = 0x16;
  private static final int MAX_PORT_DIGITS = 5;
  private static final String NAME_MARKS = "-._~!$&'()*+,;=%";
  /** RFC 3986 §3.2.2. */
  private static final BitSet HOST_CHARACTERS = lettersAndDigitsWith(NAME_MARKS);
  /** RFC 3986 §3.3 and §3.4. */
  private static final BitSet TARGET_CHARACTERS = lettersAndDigitsWith(NAME_MARKS + ":@/?");
  private static final Pattern ABSOLUTE_TARGET = Pattern.compile("(?i)https?://(?:[^/?@]*@)?([^/?@]*)(.*)", Pattern.DOTALL);

  private final ProtocolSettings limits;
  private final ParseErrors errors;

  HeadRules(ProtocolSettings limits, ParseErrors errors) {
    this.limits = limits;
    this.errors = errors;
  }

  private static BitSet lettersAndDigitsWith(String marks) {
    BitSet characters = new BitSet();
    characters.set('0', '9' + 1);
    characters.set('A', 'Z' + 1);
    characters.set('a', 'z' + 1);
    marks.chars().forEach(characters::set);
    return characters;
  }

  /** Refuses another protocol by its first bytes, because it may never send a line end. */
  static void checkBeginning(String bytes) {
    if (bytes.charAt(0) == TLS_HANDSHAKE) {
      throw refused("protocol: the request begins like HTTPS, but this port serves plain HTTP");
    }
    if (bytes.length() > MAX_METHOD_BYTES && bytes.lastIndexOf(' ', MAX_METHOD_BYTES) < 0) {
      throw withoutMethod();
    }
  }

  private static RefusedException withoutMethod() {
    return refused("request line: must begin with a method and a space, such as GET /v1/kv/KEY HTTP/1.1");
  }

  /** RFC 9112 §3: a method, a target and a version, with one space between them. */
  void checkRequestLine(String line) {
    int methodEnd = line.indexOf(' ');
    if (methodEnd < 0) {
      throw withoutMethod();
    }
    checkMethod(line.substring(0, methodEnd));
    int targetEnd = line.indexOf(' ', methodEnd + 1);
    if ((targetEnd < 0 ? line.length() : targetEnd) - methodEnd - 1 > limits.maxTargetBytes()) {
      throw errors.targetTooLong();
    }
    String version = targetEnd < 0 ? "" : line.substring(targetEnd + 1);
    if (!version.equals("HTTP/1.1") && !version.equals("HTTP/1.0")) {
      throw Problem.of(Problem.Kind.HTTP_VERSION_NOT_SUPPORTED,
          "protocol: must be HTTP/1.0 or HTTP/1.1; a space in the request-target must be written as %20").refused();
    }
    checkTarget(line.substring(methodEnd + 1, targetEnd));
  }

  private static void checkMethod(String method) {
    if (method.equals("CONNECT")) {
      throw refused("method: CONNECT is not supported, because a node is no proxy");
    }
    if (!METHODS.contains(method)) {
      throw Problem.methodNotAllowed("method: must be one of %s, not '%s'".formatted(ALLOWED_METHODS, method), ALLOWED_METHODS).refused();
    }
  }

  private static void checkTarget(String target) {
    String path = target.startsWith("/") || target.equals("*") ? target : absolute(target).group(2);
    for (int at = 0; at < path.length(); at++) {
      char next = path.charAt(at);
      if (!TARGET_CHARACTERS.get(next)) {
        throw badTarget("the byte 0x%02X at position %d is not allowed".formatted((int) next, target.length() - path.length() + at + 1));
      }
      if (next == '%' && !(isHexDigit(path, at + 1) && isHexDigit(path, at + 2))) {
        throw badTarget("'%s' is not a percent-encoded byte".formatted(path.substring(at, Math.min(path.length(), at + 3))));
      }
    }
  }

  private static Matcher absolute(String target) {
    Matcher parts = ABSOLUTE_TARGET.matcher(target);
    if (!parts.matches()) {
      throw refused("request-target: must begin with /, http:// or https://");
    }
    return parts;
  }

  private static boolean isHexDigit(String text, int at) {
    return at < text.length() && HexFormat.isHexDigit(text.charAt(at));
  }

  private static RefusedException badTarget(String fault) {
    return refused("request-target: " + fault + "; other characters must be percent-encoded UTF-8: a % and two hexadecimal digits for each byte");
  }

  /** Checks a decoded head, and returns its host in lower case and without the port. */
  String checkHead(HttpRequest head) {
    checkSizes(head.headers());
    if (head.decoderResult().isFailure()) {
      throw errors.refusalOf(head.decoderResult().cause());
    }
    checkFraming(head);
    List<String> types = head.headers().getAll(HttpHeaderNames.CONTENT_TYPE);
    if (types.size() > 1 && Set.copyOf(types).size() > 1) {
      throw refused("header Content-Type: given more than once");
    }
    return hostIn(authorityOf(head));
  }

  private void checkSizes(HttpHeaders headers) {
    for (var lines = headers.iteratorCharSequence(); lines.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> header = lines.next();
      if (header.getKey().length() > limits.maxHeaderNameBytes() || header.getValue().length() > limits.maxHeaderValueBytes()) {
        throw errors.headerTooLarge();
      }
    }
  }

  /** RFC 9112 §6. If a proxy and the node disagreed on the end of a body, one client's bytes could become another one's request. */
  private static void checkFraming(HttpRequest head) {
    List<String> codings = head.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
    if (!codings.isEmpty() && !(codings.size() == 1 && codings.getFirst().equalsIgnoreCase("chunked"))) {
      throw refused("header Transfer-Encoding: must be chunked, not '%s'".formatted(String.join(", ", codings)));
    }
    String method = head.method().name();
    boolean allowsBody = !method.equals("HEAD") && !method.equals("TRACE");
    if (!allowsBody && (!codings.isEmpty() || HttpUtil.getContentLength(head, 0L) > 0)) {
      throw Problem.of(Problem.Kind.UNPROCESSABLE, "body: not allowed for " + method).refused();
    }
  }

  /** RFC 9112 §3.2. Only HTTP/1.0 may name the host in the target alone. */
  private static String authorityOf(HttpRequest head) {
    List<String> hosts = head.headers().getAll(HttpHeaderNames.HOST);
    boolean isAbsolute = !head.uri().startsWith("/") && !head.uri().equals("*");
    if (hosts.isEmpty() && isAbsolute && head.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
      return absolute(head.uri()).group(1);
    }
    if (hosts.size() != 1) {
      throw refused("header Host: " + (hosts.isEmpty() ? "missing" : "given more than once"));
    }
    if (isAbsolute && !absolute(head.uri()).group(1).equalsIgnoreCase(hosts.getFirst())) {
      throw refused("header Host: must be the host of the request-target, not '%s'".formatted(hosts.getFirst()));
    }
    return hosts.getFirst();
  }

  private static String hostIn(String authority) {
    int colon = authority.lastIndexOf(':');
    boolean hasPort = colon > authority.lastIndexOf(']');
    String host = hasPort ? authority.substring(0, colon) : authority;
    if (!isHost(host) || (hasPort && !isPort(authority.substring(colon + 1)))) {
      throw refused("header Host: must be a name or an address, with or without a port, not '%s'".formatted(authority));
    }
    return host.toLowerCase(Locale.ROOT);
  }

  private static boolean isHost(String text) {
    if (text.startsWith("[")) {
      return NetUtil.isValidIpV6Address(text);
    }
    for (int at = 0; at < text.length(); at++) {
      if (!HOST_CHARACTERS.get(text.charAt(at))) {
        return false;
      }
    }
    return !text.isEmpty();
  }

  private static boolean isPort(String text) {
    for (int at = 0; at < text.length(); at++) {
      if (text.charAt(at) < '0' || text.charAt(at) > '9') {
        return false;
      }
    }
    return !text.isEmpty() && text.length() <= MAX_PORT_DIGITS && Integer.parseInt(text) <= SettingsReader.MAX_PORT;
  }

  private static RefusedException refused(String detail) {
    return Problem.badRequest(detail).refused();
  }
}
