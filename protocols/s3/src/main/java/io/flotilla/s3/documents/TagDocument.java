package io.flotilla.s3.documents;

import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import io.flotilla.text.PercentEncoding;
import io.flotilla.traffic.Refusal.Kind;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tags, as {@code <Tagging>} and as the header {@code x-amz-tagging}. */
public final class TagDocument {
  public static final String ROOT = "Tagging";
  public static final int MAX_OF_OBJECT = 10;
  public static final int MAX_OF_BUCKET = 50;

  private static final int MAX_KEY_LENGTH = 128;
  private static final int MAX_VALUE_LENGTH = 256;

  private TagDocument() {}

  public static SortedMap<String, String> read(XmlElement document, int most) {
    return tagsOf(document.withOnly("TagSet").requireChild("TagSet").withOnly("Tag").all("Tag"), most);
  }

  static SortedMap<String, String> tagsOf(List<XmlElement> elements, int most) {
    SortedMap<String, String> tags = new TreeMap<>();
    elements.forEach(tag -> add(tags, tag.withOnly("Key", "Value").require("Key"), tag.require("Value"), most));
    return tags;
  }

  /** The header is encoded like a query. */
  public static SortedMap<String, String> ofHeader(String header) {
    SortedMap<String, String> tags = new TreeMap<>();
    for (String pair : header.replace('+', ' ').split("&", -1)) {
      String[] sides = pair.split("=", 2);
      if (!pair.isEmpty()) {
        add(tags, S3Target.decode(sides[0]), sides.length == 1 ? "" : S3Target.decode(sides[1]), MAX_OF_OBJECT);
      }
    }
    return tags;
  }

  /** The reverse of {@link #ofHeader}. */
  public static String toHeader(SortedMap<String, String> tags) {
    return tags.entrySet().stream().map(tag -> PercentEncoding.encode(tag.getKey()) + "=" + PercentEncoding.encode(tag.getValue()))
        .collect(Collectors.joining("&"));
  }

  private static void add(SortedMap<String, String> tags, String key, String value, int most) {
    if (key.isEmpty() || key.length() > MAX_KEY_LENGTH || key.startsWith("aws:")) {
      throw S3Error.INVALID_TAG.forValue("key of a tag", key,
          "1 to %d characters, and not begin with aws:".formatted(MAX_KEY_LENGTH));
    }
    if (value.length() > MAX_VALUE_LENGTH) {
      throw S3Error.INVALID_TAG.forValue("length of the tag " + key, value.length(), "at most " + MAX_VALUE_LENGTH).as(Kind.LIMIT);
    }
    if ((key + value).chars().anyMatch(c -> Character.isISOControl(c) || c >= '\uFFFE')) {
      throw S3Error.INVALID_TAG.because("The tag %s must be free of control characters".formatted(key));
    }
    if (tags.put(key, value) != null) {
      throw S3Error.INVALID_TAG.because("The tag %s must be given only once".formatted(key));
    }
    if (tags.size() > most) {
      throw S3Error.INVALID_TAG.because("There may be at most %d tags".formatted(most)).as(Kind.LIMIT);
    }
  }

  public static XmlWriter write(SortedMap<String, String> tags) {
    return addTags(XmlWriter.of(ROOT).begin("TagSet"), tags);
  }

  static XmlWriter addTags(XmlWriter xml, SortedMap<String, String> tags) {
    tags.forEach((key, value) -> xml.begin("Tag").add("Key", key).add("Value", value).end());
    return xml;
  }
}
