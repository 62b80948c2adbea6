package io.flotilla.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccessListTest {
  private static AccessList withUser(AccessList list, String name, Permissions permissions, String hash) {
    return list.withName(name, permissions).withToken(hash, new AccessList.Token(hash, name, Optional.empty()));
  }

  @Test
  void aSavedS3KeyIsInTheListUntilItIsRevoked() {
    AccessList.Token key = new AccessList.Token("KEY", "shop", Optional.empty());
    AccessList list = AccessList.EMPTY.withName("shop", Permissions.NONE).withS3Key(key);
    byte[] saved = S3KeyPart.SavedS3Key.CODEC.encode(new S3KeyPart.SavedS3Key(key, Permissions.NONE, "secret"));

    assertThat(S3KeyPart.isIn(list, saved)).isTrue();
    assertThat(S3KeyPart.isIn(list.withoutToken("KEY"), saved)).isFalse();
  }

  @Test
  void aSavedTokenNeverGetsOtherPermissions() {
    AccessList current = withUser(AccessList.EMPTY, "ops", Permissions.ALL, "new");
    AccessList saved = withUser(withUser(AccessList.EMPTY, "ops", Permissions.NONE, "old"), "shop", Permissions.NONE, "shop");

    AccessList restored = current.withMissing(saved);

    assertThat(restored.names()).isEqualTo(Map.of("ops", Permissions.ALL, "shop", Permissions.NONE));
    assertThat(restored.tokens()).containsOnlyKeys("new", "shop");
    assertThat(current.differingFrom(saved)).containsExactly("ops");
  }
}
