package io.flotilla.s3;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpaqueIdsTest {
  @Test
  void anIdIsNoNumber() {
    assertThat(OpaqueIds.textOf(7L)).isEqualTo("Id.7");
  }

  @Test
  void bothFormsAreRead() {
    for (String id : new String[] {"7", "id.bucket", "SWQu", ""}) {
      assertThat(OpaqueIds.withoutPrefix(id)).isEqualTo(id);
      assertThat(OpaqueIds.withoutPrefix(OpaqueIds.textOf(id))).isEqualTo(id);
    }
  }
}
