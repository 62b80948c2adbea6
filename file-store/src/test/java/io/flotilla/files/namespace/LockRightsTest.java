package io.flotilla.files.namespace;

import static io.flotilla.files.namespace.NamespaceDriver.name;
import static io.flotilla.files.namespace.NamespaceDriver.refusalIn;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.DefaultRetention;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.RetentionPeriod.LockMode;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockRightsTest {
  private static final Duration LIMIT = Duration.ofDays(400);

  private final NamespaceDriver namespace = new NamespaceDriver();

  @BeforeEach
  void enableVersioning() {
    namespace.execute(new NamespaceCommand.Configure("b", new BucketSetting.Versioning(true)));
  }

  /** A default has a mode, days and years. */
  @ParameterizedTest
  @CsvSource({",, true", ", COMPLIANCE 400 0, true", ", COMPLIANCE 401 0, false", ", GOVERNANCE 0 100, true",
      "GOVERNANCE 30 0,, false", "GOVERNANCE 30 0, GOVERNANCE 29 0, false", "GOVERNANCE 30 0, GOVERNANCE 30 0, true",
      "GOVERNANCE 30 0, COMPLIANCE 30 0, true", "GOVERNANCE 30 0, COMPLIANCE 29 0, false",
      "COMPLIANCE 30 0, GOVERNANCE 0 1, false", "COMPLIANCE 300 0, COMPLIANCE 0 1, true",
      "COMPLIANCE 0 1, COMPLIANCE 300 0, false", "COMPLIANCE 0 7, COMPLIANCE 0 7, true",
      "COMPLIANCE 0 7, COMPLIANCE 0 8, false", "GOVERNANCE 0 7, COMPLIANCE 0 7, false"})
  void aWriterOnlyStrengthensTheDefaultAndOnlyUpToTheLimit(String present, String next, boolean isAllowed) {
    assertThat(refusalIn(namespace.execute(setDefault(present)))).isEmpty();

    if (isAllowed) {
      assertThat(refusalIn(namespace.execute(ofWriter(setDefault(next))))).isEmpty();
    } else {
      namespace.expectRefusal(Refusal.LOCKED, ofWriter(setDefault(next)));
    }
    assertThat(refusalIn(namespace.execute(setDefault(next)))).as("the bare command of an admin or an old log").isEmpty();
  }

  @Test
  void aWriterDeletesOnlyABucketWithoutADefault() {
    namespace.execute(setDefault("GOVERNANCE 1 0"));
    namespace.expectRefusal(Refusal.LOCKED, ofWriter(new NamespaceCommand.DeleteBucket("b")));

    namespace.execute(setDefault(null));
    assertThat(refusalIn(namespace.execute(ofWriter(new NamespaceCommand.DeleteBucket("b"))))).isEmpty();
  }

  @Test
  void aWriterMayRepeatALongRetentionButNotExtendIt() {
    namespace.execute(setDefault(null));
    namespace.execute(NamespaceDriver.putOf("a", Condition.NONE));
    namespace.execute(retain(1_000));

    assertThat(refusalIn(namespace.execute(ofWriter(retain(1_000))))).isEmpty();
    namespace.expectRefusal(Refusal.LOCKED, ofWriter(retain(1_001)));
  }

  private static NamespaceCommand ofWriter(NamespaceCommand command) {
    return new NamespaceCommand.WithoutAdmin(LIMIT, command);
  }

  private static NamespaceCommand setDefault(String rule) {
    return new NamespaceCommand.Configure("b", new BucketSetting.ObjectLock(Optional.ofNullable(rule).map(text -> text.split(" ", -1))
        .map(words -> new DefaultRetention(LockMode.valueOf(words[0]), Integer.parseInt(words[1]), Integer.parseInt(words[2])))));
  }

  private static NamespaceCommand retain(int days) {
    RetentionPeriod period = new RetentionPeriod(LockMode.COMPLIANCE, Duration.ofDays(days).toMillis());
    return new NamespaceCommand.Amend(name("a"), Optional.empty(), new Amendment.SetRetention(Optional.of(period), false));
  }
}
