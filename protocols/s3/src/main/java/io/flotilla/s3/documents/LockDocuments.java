package io.flotilla.s3.documents;

import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.DefaultRetention;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.RetentionPeriod.LockMode;
import io.flotilla.s3.wire.IsoTimes;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/** The documents of versioning, object lock, retention and legal hold. */
public final class LockDocuments {
  public static final String VERSIONING = "VersioningConfiguration";
  public static final String OBJECT_LOCK = "ObjectLockConfiguration";
  public static final String RETENTION = "Retention";
  public static final String LEGAL_HOLD = "LegalHold";

  private static final int MAX_YEARS = 100;
  private static final String ENABLED = "Enabled";

  private LockDocuments() {}

  public static BucketSetting.Versioning readVersioning(XmlElement document) {
    if (document.withOnly("Status", "MfaDelete").find("MfaDelete").filter(state -> !state.equals("Disabled")).isPresent()) {
      throw S3Error.NOT_IMPLEMENTED.because("Flotilla has no MFA delete. Object lock protects versions");
    }
    return new BucketSetting.Versioning(document.requireChoice("Status", ENABLED, "Suspended").equals(ENABLED));
  }

  public static XmlWriter write(Optional<BucketSetting.Versioning> versioning) {
    return XmlWriter.of(VERSIONING)
        .addIfPresent("Status", versioning.map(state -> state.isEnabled() ? ENABLED : "Suspended"));
  }

  public static BucketSetting.ObjectLock readObjectLock(XmlElement document) {
    var _ = document.withOnly("ObjectLockEnabled", "Rule").requireChoice("ObjectLockEnabled", ENABLED);
    return new BucketSetting.ObjectLock(document.child("Rule")
        .map(rule -> defaultOf(rule.withOnly("DefaultRetention").requireChild("DefaultRetention")
            .withOnly("Mode", "Days", "Years"))));
  }

  private static DefaultRetention defaultOf(XmlElement retention) {
    Optional<Long> days = retention.findNumber("Days", 1, LifecycleDocument.MAX_DAYS);
    Optional<Long> years = retention.findNumber("Years", 1, MAX_YEARS);
    if (days.isPresent() == years.isPresent()) {
      throw S3Error.MALFORMED_XML.because("A DefaultRetention must have either Days or Years");
    }
    return new DefaultRetention(modeOf(retention), days.orElse(0L).intValue(), years.orElse(0L).intValue());
  }

  public static XmlWriter write(BucketSetting.ObjectLock lock) {
    XmlWriter xml = XmlWriter.of(OBJECT_LOCK).add("ObjectLockEnabled", ENABLED);
    lock.byDefault().ifPresent(rule -> xml.begin("Rule").begin("DefaultRetention").add("Mode", rule.mode())
        .add(rule.days() > 0 ? "Days" : "Years", rule.days() + rule.years()));
    return xml;
  }

  /** An empty document removes the retention. */
  public static Optional<RetentionPeriod> readRetention(XmlElement document, Instant now) {
    return document.withOnly("Mode", "RetainUntilDate").children().isEmpty() ? Optional.empty()
        : Optional.of(new RetentionPeriod(modeOf(document),
            untilOf("RetainUntilDate", document.require("RetainUntilDate"), now)));
  }

  private static LockMode modeOf(XmlElement parent) {
    return LockMode.valueOf(parent.requireChoice("Mode", LockMode.GOVERNANCE.name(), LockMode.COMPLIANCE.name()));
  }

  /** A mistyped year could not be undone, so there is a latest date. */
  public static long untilOf(String name, String text, Instant now) {
    Instant latest = now.atZone(ZoneOffset.UTC).plusYears(MAX_YEARS + 1).toInstant();
    return IsoTimes.parse(text).filter(date -> date.isAfter(now) && date.isBefore(latest)).map(Instant::toEpochMilli)
        .orElseThrow(() ->
        S3Error.INVALID_ARGUMENT.forValue(name, text,
            "a time such as 2027-01-01T00:00:00Z, in the next %d years".formatted(MAX_YEARS)));
  }

  public static XmlWriter write(RetentionPeriod period) {
    return XmlWriter.of(RETENTION).add("Mode", period.mode())
        .add("RetainUntilDate", Instant.ofEpochMilli(period.untilMillis()));
  }

  public static boolean readLegalHold(XmlElement document) {
    return document.withOnly("Status").requireChoice("Status", textOf(true), textOf(false)).equals(textOf(true));
  }

  public static XmlWriter writeLegalHold(boolean isOn) {
    return XmlWriter.of(LEGAL_HOLD).add("Status", textOf(isOn));
  }

  public static String textOf(boolean isHoldOn) {
    return isHoldOn ? "ON" : "OFF";
  }
}
