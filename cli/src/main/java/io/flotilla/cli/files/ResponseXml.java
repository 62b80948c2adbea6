package io.flotilla.cli.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of a response. */
record ResponseXml(Node element) {
  /** Empty unless the bytes are XML with this root and without a DTD. */
  static Optional<ResponseXml> parse(byte[] bytes, String root) {
    return parse(bytes).filter(xml -> xml.is(root));
  }

  /** Skips the whitespace that a store sends to keep the connection open during a long call. */
  static Optional<ResponseXml> parse(byte[] bytes) {
    int start = 0;
    while (start < bytes.length && Character.isWhitespace(bytes[start])) {
      start++;
    }
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      DocumentBuilder parser = factory.newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler()); // Otherwise the parser prints its errors.
      return Optional.of(new ResponseXml(parser.parse(new ByteArrayInputStream(bytes, start, bytes.length - start))
          .getDocumentElement()));
    } catch (SAXException | IOException _) {
      return Optional.empty();
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException("the JDK's parser can refuse DTDs", e);
    }
  }

  Stream<ResponseXml> children(String... names) {
    return Stream.iterate(element.getFirstChild(), Objects::nonNull, Node::getNextSibling)
        .filter(child -> List.of(names).contains(child.getNodeName())).map(ResponseXml::new);
  }

  boolean is(String name) {
    return element.getNodeName().equals(name);
  }

  /** The text of the first child with this name, or an empty text. */
  String text(String name) {
    return children(name).findFirst().map(child -> child.element().getTextContent()).orElse("");
  }
}
