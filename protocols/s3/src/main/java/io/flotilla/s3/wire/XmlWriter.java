package io.flotilla.s3.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.Optional;

/** Builds the XML document of a response. */
public final class XmlWriter {
  private final StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
  private final ArrayDeque<String> open = new ArrayDeque<>();

  private XmlWriter() {}

  public static XmlWriter of(String root) {
    return new XmlWriter().begin(root, " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"");
  }

  public static XmlWriter withoutNamespace(String root) {
    return new XmlWriter().begin(root);
  }

  public XmlWriter begin(String name) {
    return begin(name, "");
  }

  /** {@code attributes} begins with a space, and is not escaped. */
  public XmlWriter begin(String name, String attributes) {
    xml.append('<').append(name).append(attributes).append('>');
    open.push(name);
    return this;
  }

  public XmlWriter end() {
    xml.append("</").append(open.pop()).append('>');
    return this;
  }

  /** Adds an element with a text, a number or a boolean. */
  public XmlWriter add(String name, Object value) {
    begin(name);
    String text = value.toString();
    for (int at = 0; at < text.length(); at++) {
      escape(text.charAt(at));
    }
    return end();
  }

  public XmlWriter addIfPresent(String name, Optional<?> value) {
    return value.map(present -> add(name, present)).orElse(this);
  }

  /** XML 1.0 forbids most control characters even as references. AWS sends them so too, and offers {@code encoding-type=url}. */
  private void escape(char c) {
    switch (c) {
      case '<' -> xml.append("&lt;");
      case '>' -> xml.append("&gt;");
      case '&' -> xml.append("&amp;");
      case '"' -> xml.append("&quot;");
      default -> {
        if (c < ' ') {
          xml.append("&#x").append(Integer.toHexString(c)).append(';');
        } else {
          xml.append(c);
        }
      }
    }
  }

  /** Ends all open elements. */
  public byte[] toBytes() {
    while (!open.isEmpty()) {
      end();
    }
    return xml.toString().getBytes(UTF_8);
  }
}
