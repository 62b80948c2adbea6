package io.flotilla.s3;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BrowserSandboxTest {
  @ParameterizedTest
  @ValueSource(strings = {"video/mp4", "Audio/X-WAV", "application/ogg", "audio/webm;codecs=opus",
      "video/mp4; codecs=\"avc1.4d002a, mp4a.40.2\""})
  void soundAndVideoNeedNone(String type) {
    assertThat(BrowserSandbox.isNeededFor(type)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "text/html", "image/svg+xml", "video/a+xml", "video/", "video/mp4,text/html", "video/mp4;a=b, text/html",
      "video/mp4;codecs=\"a\",text/html;b=\"\"", "text/html;a=video/mp4", "video/mp4 text/html"})
  void allThatCouldBeAPageNeedsIt(String type) {
    assertThat(BrowserSandbox.isNeededFor(type)).isTrue();
  }
}
