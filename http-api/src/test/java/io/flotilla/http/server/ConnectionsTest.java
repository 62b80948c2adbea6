package io.flotilla.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.Watchers;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ConnectionsTest {
  @Test
  void connectionsThatStayAfterTheirLongPollsTakeNoSparePlaces() {
    Watchers watchers = new Watchers(3);
    Connections connections = new Connections(1, watchers);
    CompletableFuture<String> change = new CompletableFuture<>();
    for (int poll = 0; poll < 3; poll++) {
      assertThat(connections.admit()).isTrue();
      var _ = watchers.await(() -> change, "");
    }
    change.complete("changed");

    assertThat(connections.admit()).isFalse();
    assertThat(connections.places()).isEqualTo(3);
  }
}
