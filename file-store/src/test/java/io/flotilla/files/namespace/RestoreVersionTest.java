package io.flotilla.files.namespace;

import static io.flotilla.files.namespace.NamespaceDriver.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.rules.BucketSetting;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RestoreVersionTest {
  private final NamespaceDriver namespace = new NamespaceDriver();

  @Test
  void aRestoreAddsAVersion() {
    NamespaceCommand restore = restoreOf(namespace.put("a"));
    setVersioning(true);
    namespace.delete("a");

    assertThat(namespace.execute(restore)).isInstanceOf(NamespaceReply.WrittenVersion.class);
    NamespaceQuery list = new NamespaceQuery.ListVersions(new Listing("b", "", "", "", 10), Optional.empty());
    assertThat(((NamespaceReply.VersionPage) namespace.ask(list)).versions()).extracting(NamespaceReply.ListedVersion::isMarker)
        .containsExactly(false, true, false);
  }

  @Test
  void aRestoreThatArrivesAfterASuspensionKeepsTheNullVersion() {
    namespace.put("a");
    setVersioning(true);
    ObjectInfo old = ((NamespaceReply.Stored) namespace.execute(NamespaceDriver.putOf("a", Condition.NONE))).info();
    setVersioning(false);

    namespace.expectRefusal(Refusal.BUCKET_STATE, restoreOf(old));
  }

  @Test
  void aBucketWithoutVersioningRefusesARestore() {
    namespace.expectRefusal(Refusal.BUCKET_STATE, restoreOf(namespace.put("a")));
  }

  private void setVersioning(boolean isEnabled) {
    namespace.execute(new NamespaceCommand.Configure("b", new BucketSetting.Versioning(isEnabled)));
  }

  private static NamespaceCommand restoreOf(ObjectInfo old) {
    return new NamespaceCommand.RestoreVersion(
        new NamespaceCommand.Copy(name("a"), old.version(), old.etag(), name("a"), old.headers(), Condition.NONE), new TreeMap<>());
  }
}
