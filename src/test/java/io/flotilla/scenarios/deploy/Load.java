package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/** A client that writes through the Service of the namespace {@code shop}, and remembers each acknowledged write. */
record Load(Sandbox sandbox) {
  static Load start(Sandbox sandbox) throws IOException, InterruptedException {
    sandbox.run("""
        (python3 "$SCRIPTS/load.py" write https://flotilla-api.shop.svc:8080; touch load.stopped) &> "$SANDBOX/logs/load" &
        eventually test -s load.acknowledged
        """);
    return new Load(sandbox);
  }

  /** First waits for one more acknowledged write. */
  void stop() throws IOException, InterruptedException {
    sandbox.run("""
        touch load.stopping
        eventually test load.acknowledged -nt load.stopping
        touch load.stop
        eventually test -e load.stopped
        """);
  }

  void assertThatNothingIsLostIn(String namespace) throws IOException, InterruptedException {
    assertThat(sandbox.run("eventually python3 \"$SCRIPTS/load.py\" check https://flotilla-api.%s.svc:8080".formatted(namespace)))
        .matches("[1-9]\\d+ acknowledged, 0 lost\n");
  }
}
