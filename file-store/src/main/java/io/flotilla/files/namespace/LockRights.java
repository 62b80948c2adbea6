package io.flotilla.files.namespace;

import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.DefaultRetention;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.RetentionPeriod.LockMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a caller without the permission admin may do to locks:
 *
 * <ol>
 *   <li>It does not weaken a bucket's default retention. Otherwise a stolen key could leave the next backups of other
 *       callers unprotected.
 *   <li>It sets no retention in the mode COMPLIANCE beyond a limit. Otherwise it could occupy the disks for a century.
 * </ol>
 *
 * <p>The namespace checks these rules in the step that applies the command. If the sender checked them, a late command
 * could replace a default that an admin has set meanwhile.
 */
public final class LockRights {
  private final Buckets buckets;
  private final Settings settings;
  private final Reads reads;
  private final Duration limit;
  private final long nowMillis;

  LockRights(Buckets buckets, Settings settings, Reads reads, Duration limit, long nowMillis) {
    this.buckets = buckets;
    this.settings = settings;
    this.reads = reads;
    this.limit = limit;
    this.nowMillis = nowMillis;
  }

  /** Whether the rules can refuse this command. */
  public static boolean concern(NamespaceCommand command) {
    return switch (command) {
      case NamespaceCommand.Configure(_, BucketSetting.ObjectLock _), NamespaceCommand.DeleteBucket _ -> true;
      case NamespaceCommand.PutWithTraits put       -> put.traits().retention().isPresent();
      case NamespaceCommand.CopyWithTraits copy     -> copy.traits().retention().isPresent();
      case NamespaceCommand.UploadWithTraits upload -> upload.traits().traits().retention().isPresent();
      case NamespaceCommand.Amend amend             -> amend.amendment() instanceof Amendment.SetRetention;
      default                                   -> false;
    };
  }

  /** Refuses a command that breaks a rule. */
  void check(NamespaceCommand command) {
    switch (command) {
      case NamespaceCommand.Configure(var bucket, BucketSetting.ObjectLock(var next)) -> checkDefault(bucket, next);
      // The caller could create the bucket again, without its default.
      case NamespaceCommand.DeleteBucket(var bucket) -> checkDefault(bucket, Optional.empty());
      case NamespaceCommand.PutWithTraits(var put, var traits) -> checkLimit(put.name().bucket(), traits.retention());
      case NamespaceCommand.CopyWithTraits(var copy, _, var traits) -> checkLimit(copy.target().bucket(), traits.retention());
      case NamespaceCommand.UploadWithTraits(var create, var wanted) ->
          checkLimit(create.name().bucket(), wanted.traits().retention());
      case NamespaceCommand.Amend(var name, var id, Amendment.SetRetention(var next, _)) -> {
        boolean isUnchanged = reads.version(name, id).version() instanceof Version.StoredVersion object
            && object.traits().retention().equals(next);
        if (!isUnchanged) {
          checkLimit(name.bucket(), next);
        }
      }
      default -> { }
    }
  }

  private void checkDefault(String bucket, Optional<DefaultRetention> rule) {
    Optional<RetentionPeriod> present = defaultOf(bucket);
    Optional<RetentionPeriod> next = rule.map(wanted -> wanted.from(nowMillis));
    if (present.isPresent() && (next.isEmpty() || isWeaker(next.get(), present.get()))) {
      throw Refusal.LOCKED.because("only an admin may remove or weaken the default retention of the bucket %s, "
          + "or delete that bucket", bucket);
    }
    checkLimit(bucket, next);
  }

  private static boolean isWeaker(RetentionPeriod next, RetentionPeriod present) {
    return next.untilMillis() < present.untilMillis() || (isCompliance(present) && !isCompliance(next));
  }

  /** A longer default raises the limit in its bucket, because each write gets that retention anyway. */
  private void checkLimit(String bucket, Optional<RetentionPeriod> wanted) {
    long byDefaultMillis = defaultOf(bucket).filter(LockRights::isCompliance).map(RetentionPeriod::untilMillis).orElse(0L);
    long latestMillis = Math.max(nowMillis + limit.toMillis(), byDefaultMillis);
    if (wanted.isPresent() && isCompliance(wanted.get()) && wanted.get().untilMillis() > latestMillis) {
      throw Refusal.LOCKED.because("a retention in the mode COMPLIANCE until %s needs an admin. Otherwise the latest "
          + "date is %s; see flotilla.files.compliance-limit",
          Instant.ofEpochMilli(wanted.get().untilMillis()), Instant.ofEpochMilli(latestMillis));
    }
  }

  /** The retention that a version would get now. */
  private Optional<RetentionPeriod> defaultOf(String bucket) {
    return settings.objectLock(buckets.folderOf(bucket)).flatMap(BucketSetting.ObjectLock::byDefault)
        .map(rule -> rule.from(nowMillis));
  }

  private static boolean isCompliance(RetentionPeriod period) {
    return period.mode() == LockMode.COMPLIANCE;
  }
}
