package io.flotilla.s3.wire;

import io.flotilla.text.Printable;
import java.util.LinkedHashMap;
import java.util.Map;

/** Ends a request with an error response. It is unchecked, so that it can pass through the store while that reads a body. */
public final class S3Exception extends RuntimeException {
  private final S3Error error;
  private final Map<String, String> details = new LinkedHashMap<>();

  S3Exception(S3Error error, String message) {
    super(message, null, false, false);
    this.error = error;
  }

  public S3Error error() {
    return error;
  }

  /** Adds an element to the error document. */
  public S3Exception with(String element, String text) {
    details.put(element, text);
    return this;
  }

  /** Control characters are escaped, because clients cannot parse them in XML, and print the message in terminals. */
  public XmlWriter addTo(XmlWriter xml) {
    xml.add("Code", error.code()).add("Message", Printable.line(getMessage()));
    details.forEach((element, text) -> xml.add(element, Printable.lines(text)));
    return xml;
  }

  public byte[] toXml(String requestId) {
    return addTo(XmlWriter.withoutNamespace("Error")).add("RequestId", requestId).toBytes();
  }
}
