package io.flotilla.cluster.register;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RegisterRequestTest {
  @Test
  void aNameHasOneTo256BytesOfUnicode() {
    assertThat(new RegisterRequest.Get("é".repeat(128)).refusal()).isEmpty();
    assertThat(List.of("", "é".repeat(128) + "x", "\uD800")).allSatisfy(name ->
        assertThat(new RegisterRequest.Get(name).refusal()).containsInstanceOf(RegisterReply.Invalid.class));
  }

  @Test
  void aValueHasAtMostOneKibibyte() {
    assertThat(new RegisterRequest.Put("r", new byte[1024], OptionalLong.of(0)).refusal()).isEmpty();
    assertThat(new RegisterRequest.Put("r", new byte[1025], OptionalLong.of(0)).refusal()).contains(new RegisterReply.TooLarge(1025));
  }

  @Test
  void aVersionIsNotNegative() {
    assertThat(new RegisterRequest.Delete("r", OptionalLong.of(-1)).refusal())
        .contains(new RegisterReply.Invalid("version = -1: must be 0 or more"));
  }
}
