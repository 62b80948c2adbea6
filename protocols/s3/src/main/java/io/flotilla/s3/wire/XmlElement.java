package io.flotilla.s3.wire;

import io.flotilla.traffic.Refusal.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of a request's XML document, without its namespace and attributes. Its text is not trimmed. */
public record XmlElement(String name, String text, List<XmlElement> children) {
  /** Enough for 10,000 parts, each with a number, an ETag and checksums. */
  private static final int MAX_ELEMENTS = 80_000;
  private static final int MAX_DEPTH = 8;

  /** Refuses a document that has another root, or a DTD, whose entities could read files or fill the heap. */
  public static XmlElement parse(byte[] document, String rootName) {
    TreeBuilder builder = new TreeBuilder();
    try {
      newParser().parse(new ByteArrayInputStream(document), builder);
    } catch (SAXException | IOException malformed) {
      throw S3Error.MALFORMED_XML.because("The body is not well-formed XML: " + malformed.getMessage());
    }
    if (!builder.lastEnded.name.equals(rootName)) {
      throw S3Error.MALFORMED_XML.forValue("root element", builder.lastEnded.name, rootName);
    }
    return builder.lastEnded;
  }

  private static SAXParser newParser() {
    try {
      SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      SAXParser parser = factory.newSAXParser();
      parser.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
      // These limits also count each &amp; in a key.
      parser.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
      parser.setProperty("jdk.xml.totalEntitySizeLimit", 0);
      return parser;
    } catch (ParserConfigurationException | SAXException e) {
      throw new IllegalStateException("the JDK's XML parser lacks a feature", e);
    }
  }

  public List<XmlElement> requireAll(String childName, int most) {
    List<XmlElement> found = all(childName);
    if (found.isEmpty() || found.size() > most) {
      S3Exception refusal = S3Error.MALFORMED_XML.forValue("number of elements " + childName, found.size(), "from 1 to " + most);
      throw found.isEmpty() ? refusal : refusal.as(Kind.LIMIT);
    }
    return found;
  }

  public List<XmlElement> all(String childName) {
    return children.stream().filter(child -> child.name.equals(childName)).toList();
  }

  /** The text of the only child with this name. */
  public Optional<String> find(String childName) {
    List<XmlElement> found = all(childName);
    if (found.size() > 1 || found.stream().anyMatch(child -> !child.children.isEmpty())) {
      throw S3Error.MALFORMED_XML.because("Each %s may have only one %s, which must be a text".formatted(name, childName));
    }
    return found.stream().findFirst().map(XmlElement::text);
  }

  public String require(String childName) {
    return find(childName)
        .orElseThrow(() -> S3Error.MALFORMED_XML.because("Each %s must have the element %s".formatted(name, childName)));
  }

  /** Refuses any other child, and a text beside children. */
  public XmlElement withOnly(String... childNames) {
    if (childNames.length > 0 && !text.isBlank()) {
      throw S3Error.MALFORMED_XML.because("%s must have only elements, and no text".formatted(name));
    }
    for (XmlElement child : children) {
      if (!List.of(childNames).contains(child.name)) {
        throw S3Error.MALFORMED_XML.because("%s must not have the element %s".formatted(name, child.name));
      }
    }
    return this;
  }

  /** The only child with this name. */
  public Optional<XmlElement> child(String childName) {
    return all(childName).isEmpty() ? Optional.empty() : Optional.of(requireChild(childName));
  }

  public XmlElement requireChild(String childName) {
    return requireAll(childName, 1).getFirst();
  }

  public String requireChoice(String childName, String... choices) {
    String chosen = require(childName).strip();
    if (!List.of(choices).contains(chosen)) {
      throw S3Error.MALFORMED_XML.forValue(childName, chosen, String.join(" or ", choices));
    }
    return chosen;
  }

  /** The bounds are included, and not negative. */
  public Optional<Long> findNumber(String childName, long least, long most) {
    return find(childName).map(digits -> {
      long number = Digits.parse(digits.strip());
      if (number < least || number > most) {
        throw S3Error.INVALID_ARGUMENT.forValue(childName, digits, "a whole number from %d to %d".formatted(least, most));
      }
      return number;
    });
  }

  private static final class TreeBuilder extends DefaultHandler {
    private final ArrayDeque<List<XmlElement>> childrenOfOpen = new ArrayDeque<>();
    private final ArrayDeque<StringBuilder> textsOfOpen = new ArrayDeque<>();
    private XmlElement lastEnded;
    private int elements;

    @Override
    public void startElement(String namespace, String name, String qualifiedName, Attributes attributes) throws SAXException {
      if (++elements > MAX_ELEMENTS) {
        throw new SAXException("it may have at most " + MAX_ELEMENTS + " elements");
      }
      childrenOfOpen.push(new ArrayList<>());
      textsOfOpen.push(new StringBuilder());
    }

    @Override
    public void characters(char[] characters, int offset, int length) {
      textsOfOpen.element().append(characters, offset, length);
    }

    @Override
    public void endElement(String namespace, String name, String qualifiedName) {
      lastEnded = new XmlElement(name, textsOfOpen.pop().toString(), List.copyOf(childrenOfOpen.pop()));
      if (!childrenOfOpen.isEmpty()) {
        childrenOfOpen.peek().add(lastEnded);
      }
    }
  }
}
