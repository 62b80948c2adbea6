package io.flotilla.http;

import io.flotilla.traffic.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * The answer to a request. The server adds the date, and the headers that describe the content and the connection.
 *
 * @param isPartlyForbidden access control has refused a part of the request. Only the audit log shows this
 * @param refusal what the node's log says, if the request was refused
 */
public record Response(int status, List<Header> headers, Content content, boolean isPartlyForbidden, Optional<Refusal.Cause> refusal) {
  /** One line of the head. */
  public record Header(String name, String value) {}

  /** A successful response. */
  public static Response of(Content content) {
    return new Response(200, List.of(), content, false, Optional.empty());
  }

  public static Response of(String contentType, byte[] bytes) {
    return of(Content.of(contentType, bytes));
  }

  public Response withStatus(int other) {
    return new Response(other, headers, content, isPartlyForbidden, refusal);
  }

  public Response withHeader(String name, String value) {
    Header[] more = headers.toArray(new Header[headers.size() + 1]);
    more[headers.size()] = new Header(name, value);
    return new Response(status, List.of(more), content, isPartlyForbidden, refusal);
  }

  public Response withContent(Content other) {
    return new Response(status, headers, other, isPartlyForbidden, refusal);
  }

  public Response asPartlyForbidden() {
    return new Response(status, headers, content, true, refusal);
  }

  public boolean isSuccess() {
    return status < 400;
  }

  public Optional<String> header(String name) {
    for (Header header : headers) {
      if (header.name.equalsIgnoreCase(name)) {
        return Optional.of(header.value);
      }
    }
    return Optional.empty();
  }

  /** The content, which must not be streamed. */
  public byte[] bytes() {
    return ((Content.Whole) content).bytes();
  }
}
