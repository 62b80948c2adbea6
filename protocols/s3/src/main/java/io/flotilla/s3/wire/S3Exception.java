package io.flotilla.s3.wire;

import io.flotilla.text.Printable;
import io.flotilla.traffic.Refusal.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Ends a request with an error response. It is unchecked, so that it can pass through the store while that reads a body. */
public final class S3Exception extends RuntimeException {
  private final S3Error error;
  private final Map<String, String> details = new LinkedHashMap<>();
  private Optional<Kind> kind = Optional.empty();
  private String setting = "";
  private String reason;

  S3Exception(S3Error error, String message) {
    super(message, null, false, false);
    this.error = error;
    reason = message;
  }

  public S3Error error() {
    return error;
  }

  /** Makes this a refusal for the node's log, although its error code does not say so. */
  public S3Exception as(Kind refusal) {
    kind = Optional.of(refusal);
    return this;
  }

  /** Names the setting that decides, for the node's log. */
  public S3Exception decidedBy(String fullName) {
    setting = fullName;
    return this;
  }

  /** Gives the node's log another text, because the message may contain a secret. */
  public S3Exception loggedAs(String text) {
    reason = text;
    return this;
  }

  /** Empty if the error code decides. */
  public Optional<Kind> kind() {
    return kind;
  }

  /** Empty if no setting decides. */
  public String setting() {
    return setting;
  }

  public String reason() {
    return reason;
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
