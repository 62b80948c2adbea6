package io.flotilla.cli.files;

import io.flotilla.text.Printable;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpHeaders;
import java.util.Optional;
import java.util.Set;

/** A server's whole response. */
record StoreResponse(int status, HttpHeaders headers, byte[] body) {
  private static final Set<String> TEMPORARY_CODES = Set.of("InternalError", "ServiceUnavailable", "SlowDown", "RequestTimeout");
  /** With these codes, the stores of Alibaba and Tencent refuse a bucket in the path. */
  private static final Set<String> PATH_STYLE_CODES = Set.of("SecondLevelDomainForbidden", "PathStyleDomainForbidden");

  /** Replaces an early 200 by the status that its body implies. A body that breaks off leaves the outcome unknown. */
  StoreResponse withStatusOfBody() throws IOException {
    if (!isOk()) {
      return this;
    }
    if (!ResponseXml.parse(body).orElseThrow(() -> new IOException("the response ends before its result")).is("Error")) {
      return this;
    }
    return new StoreResponse(TEMPORARY_CODES.contains(code()) ? HttpURLConnection.HTTP_INTERNAL_ERROR
        : HttpURLConnection.HTTP_BAD_REQUEST, headers, body);
  }

  boolean isOk() {
    return status >= HttpURLConnection.HTTP_OK && status < HttpURLConnection.HTTP_MULT_CHOICE;
  }

  /** Whether another attempt may succeed. A full store (507) and an unknown call (501) are final. */
  boolean isTemporary() {
    return Set.of(429, 500, 502, 503, 504).contains(status) || (!isOk() && code().equals("RequestTimeout"));
  }

  String header(String name) throws IOException {
    return headers.firstValue(name).orElseThrow(() -> new IOException("the server's response lacks the header " + name));
  }

  /** The body, whose root must have this name. */
  ResponseXml xml(String root) throws IOException {
    return ResponseXml.parse(body, root).orElseThrow(() -> new IOException(problem()));
  }

  /** S3's error code, or an empty text. */
  String code() {
    return error().map(error -> error.text("Code")).orElse("");
  }

  String problem() {
    return error().map(error -> Printable.line("%s (%s)%s".formatted(error.text("Message"), error.text("Code"), adviceFor(error))))
        .orElse("status %s, but no S3 response; the endpoint must be an S3 port".formatted(status));
  }

  private String adviceFor(ResponseXml error) {
    if (PATH_STYLE_CODES.contains(error.text("Code"))) {
      return "; set %s=virtual".formatted(S3Route.STYLE_VARIABLE);
    }
    String region = headers.firstValue("x-amz-bucket-region").orElse(error.text("Region"));
    boolean isAboutRegion = Set.of("AuthorizationHeaderMalformed", "PermanentRedirect").contains(error.text("Code"));
    return isAboutRegion && !region.isEmpty() ? "; set AWS_REGION=%s, and use the endpoint of that region".formatted(region) : "";
  }

  private Optional<ResponseXml> error() {
    return ResponseXml.parse(body, "Error");
  }
}
