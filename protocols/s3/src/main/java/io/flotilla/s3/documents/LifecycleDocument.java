package io.flotilla.s3.documents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.rules.LifecycleRule;
import io.flotilla.files.rules.LifecycleRule.AfterDays;
import io.flotilla.files.rules.LifecycleRule.AtDate;
import io.flotilla.files.rules.LifecycleRule.Expiration;
import io.flotilla.files.rules.LifecycleRule.LoneMarkers;
import io.flotilla.files.rules.LifecycleRule.OldVersions;
import io.flotilla.files.rules.LifecycleRule.Selection;
import io.flotilla.s3.wire.IsoTimes;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** {@code <LifecycleConfiguration>}. A misspelt element is refused. Otherwise a rule could select the whole bucket. */
public final class LifecycleDocument {
  public static final String ROOT = "LifecycleConfiguration";
  public static final int MAX_BYTES = 256 << 10;
  static final int MAX_DAYS = 36_500;

  private static final int MAX_RULES = 1_000;
  private static final int MAX_ID_LENGTH = 255;
  private static final int MAX_KEPT_VERSIONS = 100;
  private static final String PREFIX = "Prefix";
  private static final String ABOVE = "ObjectSizeGreaterThan";
  private static final String BELOW = "ObjectSizeLessThan";
  private static final String MARKERS = "ExpiredObjectDeleteMarker";
  private static final String OLD_VERSIONS = "NoncurrentVersionExpiration";
  private static final String KEPT = "NewerNoncurrentVersions";
  private static final String UPLOADS = "AbortIncompleteMultipartUpload";

  private LifecycleDocument() {}

  public static List<LifecycleRule> read(XmlElement document) {
    List<LifecycleRule> rules =
        document.withOnly("Rule").requireAll("Rule", MAX_RULES).stream().map(LifecycleDocument::ruleOf).toList();
    Set<String> ids = new HashSet<>();
    for (LifecycleRule rule : rules) {
      if (rule.id().length() > MAX_ID_LENGTH || !ids.add(rule.id())) {
        throw S3Error.INVALID_ARGUMENT.forValue("ID", rule.id(),
            "unique, and have at most %d characters".formatted(MAX_ID_LENGTH));
      }
    }
    return rules;
  }

  private static LifecycleRule ruleOf(XmlElement element) {
    if (!element.all("Transition").isEmpty() || !element.all("NoncurrentVersionTransition").isEmpty()) {
      throw S3Error.NOT_IMPLEMENTED.because("Flotilla has one storage class, so a rule cannot have a transition");
    }
    XmlElement rule = element.withOnly("ID", "Status", PREFIX, "Filter", "Expiration", OLD_VERSIONS, UPLOADS);
    Optional<XmlElement> filter = rule.child("Filter");
    if (filter.isPresent() == rule.find(PREFIX).isPresent()) {
      throw S3Error.MALFORMED_XML.because("Each Rule must have either a Filter or a Prefix. An empty one selects all objects");
    }
    return checked(new LifecycleRule(rule.find("ID").filter(id -> !id.isEmpty())
        .orElseGet(() -> UUID.randomUUID().toString()),
        rule.requireChoice("Status", "Enabled", "Disabled").equals("Enabled"),
        filter.map(LifecycleDocument::selectionOf).orElseGet(() -> Selection.of(rule.require(PREFIX))), filter.isPresent(),
        rule.child("Expiration").map(LifecycleDocument::expirationOf),
        rule.child(OLD_VERSIONS).map(LifecycleDocument::oldVersionsOf),
        rule.child(UPLOADS).map(abort -> daysOf(abort.withOnly("DaysAfterInitiation"), "DaysAfterInitiation"))));
  }

  private static LifecycleRule checked(LifecycleRule rule) {
    if (rule.expiration().isEmpty() && rule.oldVersions().isEmpty() && rule.uploadDays().isEmpty()) {
      throw S3Error.INVALID_REQUEST.because("The rule %s must have an action".formatted(rule.id()));
    }
    boolean needsPrefixAlone = rule.uploadDays().isPresent()
        || rule.expiration().equals(Optional.of(new LoneMarkers(true)));
    if (needsPrefixAlone && !rule.selection().isByPrefixAlone()) {
      throw S3Error.INVALID_REQUEST.because("A rule with %s or %s cannot select by tags or sizes"
          .formatted(UPLOADS, MARKERS));
    }
    int prefixBytes = rule.selection().prefix().getBytes(UTF_8).length;
    if (prefixBytes > ObjectName.MAX_KEY_BYTES) {
      throw S3Error.INVALID_ARGUMENT.forValue("bytes of a Prefix", prefixBytes, "at most " + ObjectName.MAX_KEY_BYTES);
    }
    return rule;
  }

  private static Selection selectionOf(XmlElement filter) {
    if (filter.withOnly("And", PREFIX, "Tag", ABOVE, BELOW).children().size() > 1) {
      throw S3Error.MALFORMED_XML.because("A Filter must have at most one element. Put several into And");
    }
    XmlElement terms = filter.child("And").orElse(filter).withOnly(PREFIX, "Tag", ABOVE, BELOW);
    Selection selection = new Selection(terms.find(PREFIX).orElse(""),
        TagDocument.tagsOf(terms.all("Tag"), TagDocument.MAX_OF_OBJECT),
        terms.findNumber(ABOVE, 0, Long.MAX_VALUE - 1), terms.findNumber(BELOW, 1, Long.MAX_VALUE - 1));
    if (selection.aboveBytes().orElse(0L) >= selection.belowBytes().orElse(Long.MAX_VALUE)) {
      throw S3Error.INVALID_ARGUMENT.forValue(ABOVE, selection.aboveBytes().orElseThrow(), "less than " + BELOW);
    }
    return selection;
  }

  private static Expiration expirationOf(XmlElement element) {
    XmlElement expiration = element.withOnly("Days", "Date", MARKERS);
    // Some tools send this flag with its default beside the days.
    boolean hasDefaultFlag = expiration.children().size() == 2 && expiration.find(MARKERS).equals(Optional.of("false"));
    if (expiration.children().size() != 1 && !hasDefaultFlag) {
      throw S3Error.MALFORMED_XML.because("An Expiration must have one of Days, Date and " + MARKERS);
    }
    if (expiration.find("Days").isPresent()) {
      return new AfterDays(daysOf(expiration, "Days"));
    }
    return expiration.find("Date").<Expiration>map(date -> new AtDate(midnightOf(date)))
        .orElseGet(() -> new LoneMarkers(expiration.requireChoice(MARKERS, "true", "false").equals("true")));
  }

  private static long midnightOf(String text) {
    return IsoTimes.parse(text).filter(date -> date.equals(date.truncatedTo(ChronoUnit.DAYS))).map(Instant::toEpochMilli)
        .orElseThrow(() -> S3Error.INVALID_ARGUMENT.forValue("Date", text,
            "a midnight in UTC, such as 2027-01-01T00:00:00Z"));
  }

  private static OldVersions oldVersionsOf(XmlElement element) {
    XmlElement old = element.withOnly("NoncurrentDays", KEPT);
    return new OldVersions(daysOf(old, "NoncurrentDays"), old.findNumber(KEPT, 0, MAX_KEPT_VERSIONS).orElse(0L).intValue());
  }

  private static int daysOf(XmlElement parent, String name) {
    var _ = parent.require(name);
    return parent.findNumber(name, 1, MAX_DAYS).orElseThrow().intValue();
  }

  public static XmlWriter write(List<LifecycleRule> rules) {
    XmlWriter xml = XmlWriter.of(ROOT);
    for (LifecycleRule rule : rules) {
      xml.begin("Rule").add("ID", rule.id());
      (rule.hasFilter() ? addFilter(xml, rule.selection()) : xml.add(PREFIX, rule.selection().prefix()))
          .add("Status", rule.isEnabled() ? "Enabled" : "Disabled");
      rule.expiration().ifPresent(expiration -> addExpiration(xml.begin("Expiration"), expiration).end());
      rule.oldVersions().ifPresent(old -> xml.begin(OLD_VERSIONS).add("NoncurrentDays", old.days())
          .addIfPresent(KEPT, Optional.of(old.keptCount()).filter(count -> count > 0)).end());
      rule.uploadDays().ifPresent(days -> xml.begin(UPLOADS).add("DaysAfterInitiation", days).end());
      xml.end();
    }
    return xml;
  }

  private static XmlWriter addFilter(XmlWriter xml, Selection selection) {
    Optional<String> prefix =
        Optional.of(selection.prefix()).filter(text -> !text.isEmpty() || selection.isByPrefixAlone());
    long terms = selection.tags().size()
        + Stream.of(prefix, selection.aboveBytes(), selection.belowBytes()).filter(Optional::isPresent).count();
    xml.begin("Filter");
    TagDocument.addTags((terms > 1 ? xml.begin("And") : xml).addIfPresent(PREFIX, prefix), selection.tags())
        .addIfPresent(ABOVE, selection.aboveBytes()).addIfPresent(BELOW, selection.belowBytes());
    return (terms > 1 ? xml.end() : xml).end();
  }

  private static XmlWriter addExpiration(XmlWriter xml, Expiration expiration) {
    return switch (expiration) {
      case AfterDays(int days) -> xml.add("Days", days);
      case AtDate(long dateMillis) -> xml.add("Date", S3Dates.forXml(Instant.ofEpochMilli(dateMillis)));
      case LoneMarkers(boolean isOn) -> xml.add(MARKERS, isOn);
    };
  }
}
