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

  /** Adds an element to the error document, unless it has one of this name. */
  public S3Exception with(String element, Object value) {
    details.putIfAbsent(element, value.toString());
    return this;
  }

  /** Control characters are escaped, because clients cannot parse them in XML, and print the message in terminals. */
  public XmlWriter addTo(XmlWriter xml) {
    return xml.add("Code", error.code()).add("Message", Printable.line(getMessage()));
  }

  public byte[] toXml() {
    XmlWriter xml = addTo(XmlWriter.withoutNamespace("Error"));
    details.forEach((element, text) -> xml.add(element, Printable.lines(text)));
    return xml.toBytes();
  }
}
