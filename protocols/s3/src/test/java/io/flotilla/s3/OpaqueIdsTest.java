package io.flotilla.s3;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpaqueIdsTest {
  @Test
  void anIdKeepsItsOldFormWhileOlderNodesMayGetIt() {
    assertThat(new OpaqueIds(() -> 6).textOf(7L)).isEqualTo("7");
    assertThat(new OpaqueIds(() -> 7).textOf(7L)).isEqualTo("Id.7");
  }

  @Test
  void bothFormsAreRead() {
    for (String id : new String[] {"7", "id.bucket", "SWQu", ""}) {
      assertThat(OpaqueIds.withoutPrefix(id)).isEqualTo(id);
      assertThat(OpaqueIds.withoutPrefix(new OpaqueIds(() -> 7).textOf(id))).isEqualTo(id);
    }
  }
}
