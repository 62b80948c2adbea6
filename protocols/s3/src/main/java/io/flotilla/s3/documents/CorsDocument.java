package io.flotilla.s3.documents;

import io.flotilla.files.rules.Cors;
import io.flotilla.files.rules.Cors.CorsRule;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** {@code <CORSConfiguration>}. */
public final class CorsDocument {
  public static final String ROOT = "CORSConfiguration";
  public static final int MAX_BYTES = 64 << 10;

  private static final int MAX_RULES = 100;
  private static final List<String> METHODS = List.of("GET", "PUT", "POST", "DELETE", "HEAD");
  /** Visible ASCII, because the texts become headers. */
  private static final Pattern WITH_WILDCARD = Pattern.compile("[!-~&&[^*]]*+\\*?[!-~&&[^*]]*+");

  private CorsDocument() {}

  public static Cors read(XmlElement document) {
    return new Cors(document.withOnly("CORSRule").requireAll("CORSRule", MAX_RULES).stream().map(CorsDocument::ruleOf)
        .toList());
  }

  private static CorsRule ruleOf(XmlElement element) {
    XmlElement rule = element.withOnly("ID", "AllowedOrigin", "AllowedMethod", "AllowedHeader", "ExposeHeader",
        "MaxAgeSeconds");
    CorsRule read = new CorsRule(rule.find("ID"),
        textsOf(rule, "AllowedOrigin", WITH_WILDCARD.asMatchPredicate(), "ASCII without spaces, and have at most one *"),
        textsOf(rule, "AllowedMethod", METHODS::contains, String.join(" or ", METHODS)),
        textsOf(rule, "AllowedHeader", WITH_WILDCARD.asMatchPredicate(), "the name of a header, and have at most one *"),
        textsOf(rule, "ExposeHeader", name -> WITH_WILDCARD.matcher(name).matches() && !name.contains("*"),
            "the name of a header"),
        rule.findNumber("MaxAgeSeconds", 0, Integer.MAX_VALUE).map(Long::intValue));
    if (read.origins().isEmpty() || read.methods().isEmpty()) {
      throw S3Error.MALFORMED_XML.because("Each CORSRule must have an AllowedOrigin and an AllowedMethod");
    }
    return read;
  }

  private static List<String> textsOf(XmlElement rule, String name, Predicate<String> isValid, String requirement) {
    List<String> texts = rule.all(name).stream().map(element -> element.withOnly().text().strip()).toList();
    for (String text : texts) {
      if (!isValid.test(text)) {
        throw S3Error.INVALID_REQUEST.forValue(name, text, requirement);
      }
    }
    return texts;
  }

  public static XmlWriter write(Cors cors) {
    XmlWriter xml = XmlWriter.of(ROOT);
    for (CorsRule rule : cors.rules()) {
      xml.begin("CORSRule").addIfPresent("ID", rule.id());
      rule.origins().forEach(origin -> xml.add("AllowedOrigin", origin));
      rule.methods().forEach(method -> xml.add("AllowedMethod", method));
      rule.allowedHeaders().forEach(header -> xml.add("AllowedHeader", header));
      rule.exposedHeaders().forEach(header -> xml.add("ExposeHeader", header));
      xml.addIfPresent("MaxAgeSeconds", rule.maxAgeSeconds()).end();
    }
    return xml;
  }
}
