package io.flotilla.cli.files;

import io.flotilla.text.Printable;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpHeaders;
import java.util.Optional;
import java.util.Set;

/** A server's whole response. */
record StoreResponse(int status, HttpHeaders headers, byte[] body) {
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

  /** The body, whose root must have this name. S3 may report the failure of a long call after the status 200. */
  ResponseXml xml(String root) throws IOException {
    return ResponseXml.parse(body, root).orElseThrow(() -> new IOException(problem()));
  }

  /** S3's error code, or an empty text. */
  String code() {
    return error().map(error -> error.text("Code")).orElse("");
  }

  String problem() {
    return error().map(error -> Printable.line("%s (%s)".formatted(error.text("Message"), error.text("Code"))))
        .orElse("status %s, but no S3 response; the endpoint must be an S3 port".formatted(status));
  }

  private Optional<ResponseXml> error() {
    return ResponseXml.parse(body, "Error");
  }
}
