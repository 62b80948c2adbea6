package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.PublicAccess;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import io.flotilla.s3.documents.LockDocuments;
import io.flotilla.s3.documents.TagDocument;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.text.PercentEncoding;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** The headers for the id, the tags, the locks and the expiry of a version. */
final class TraitHeaders {
  static final String ACL = "x-amz-acl";
  static final String PUBLIC_READ = "public-read";
  static final String TAGS = "x-amz-tagging";
  static final String MODE = "x-amz-object-lock-mode";
  static final String UNTIL = "x-amz-object-lock-retain-until-date";
  static final String LEGAL_HOLD = "x-amz-object-lock-legal-hold";
  static final String VERSION = "x-amz-version-id";
  static final String MARKER = "x-amz-delete-marker";

  private TraitHeaders() {}

  /** What a write gives its new version. */
  static Traits ofWrite(S3Headers headers, ObjectName name, ObjectStore store) {
    checkAcl(headers, name, store);
    if (headers.get(MODE).isPresent() != headers.get(UNTIL).isPresent()) {
      throw S3Error.INVALID_ARGUMENT.because("%s and %s must be sent together".formatted(MODE, UNTIL))
          .with("ArgumentName", MODE);
    }
    Optional<RetentionPeriod> retention = headers.get(MODE).map(mode -> new RetentionPeriod(
        RetentionPeriod.LockMode.valueOf(mode.toUpperCase(Locale.ROOT)),
        LockDocuments.untilOf(UNTIL, headers.get(UNTIL).orElseThrow(), Instant.now())));
    return new Traits(headers.get(TAGS).map(TagDocument::ofHeader).orElse(Traits.NONE.tags()), retention,
        headers.get(LEGAL_HOLD).map(LockDocuments.textOf(true)::equalsIgnoreCase));
  }

  /** The header is accepted only where it is true anyway. So no header opens anything. */
  static void checkAcl(S3Headers headers, ObjectName name, ObjectStore store) {
    if (headers.get(ACL).filter(PUBLIC_READ::equalsIgnoreCase).isPresent()) {
      requirePublic(name, store);
    }
  }

  private static void requirePublic(ObjectName name, ObjectStore store) {
    if (store.settings().find(name.bucket(), BucketSetting.SettingKind.PUBLIC_ACCESS, PublicAccess.class)
        .filter(access -> access.mayRead(name.key())).isEmpty()) {
      throw S3Error.NOT_IMPLEMENTED.because("%s: %s needs a bucket policy that makes %s public. Objects have no ACLs"
          .formatted(ACL, PUBLIC_READ, name)).with("Header", ACL);
    }
  }

  static void addTo(S3Reply reply, NamespaceReply.Stored stored) {
    addUnlessNull(reply, stored.id());
    stored.expiry().ifPresent(expiry -> addExpiry(reply, expiry));
  }

  static void addUnlessNull(S3Reply reply, VersionId id) {
    if (!id.isNull()) {
      reply.add(VERSION, id);
    }
  }

  static void addTo(S3Reply reply, NamespaceReply.FoundVersion found) {
    Traits traits = found.traits();
    found.expiry().ifPresent(expiry -> addExpiry(reply, expiry));
    if (!traits.tags().isEmpty()) {
      reply.add("x-amz-tagging-count", traits.tags().size());
    }
    traits.retention().ifPresent(period -> {
      reply.add(MODE, period.mode());
      reply.add(UNTIL, Instant.ofEpochMilli(period.untilMillis()));
    });
    traits.legalHold().ifPresent(isOn -> reply.add(LEGAL_HOLD, LockDocuments.textOf(isOn)));
  }

  private static void addExpiry(S3Reply reply, Lifecycle.Expiry expiry) {
    reply.add("x-amz-expiration", "expiry-date=\"%s\", rule-id=\"%s\""
        .formatted(S3Dates.forHeader(Instant.ofEpochMilli(expiry.dateMillis())), PercentEncoding.encode(expiry.ruleId())));
  }
}
