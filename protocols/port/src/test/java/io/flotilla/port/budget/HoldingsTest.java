package io.flotilla.port.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.traffic.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HoldingsTest {
  private final Holdings holdings = new Holdings("test");
  private final List<String> displaced = new ArrayList<>();

  @Test
  void aNewUserGetsAnEqualPartAndIdlePlacesGoFirst() {
    hold("greedy", "idle", true);
    Stream.of("a", "b", "c", "d").forEach(name -> hold("greedy", name, false));
    while (holdings.maybeDisplaceFor(user("new"), 1)) {
      hold("new", "own", true);
    }
    assertThat(displaced).containsExactly("idle", "d");
    assertThat(holdings.maybeDisplaceFor(user("greedy"), 1)).isFalse();
  }

  @Test
  void noUserLosesItsOnlyPlace() {
    hold("one", "a", true);
    hold("other", "b", true);
    assertThat(holdings.hasPartForNewUser()).isFalse();
    assertThat(holdings.maybeDisplaceFor(user("new"), 1)).isFalse();
  }

  @Test
  void strangersDisplaceNoUser() {
    Stream.of("a", "b", "c").forEach(name -> hold("greedy", name, true));
    assertThat(holdings.hasPartForNewUser()).isTrue();
    assertThat(holdings.maybeDisplaceFor(Tenant.STRANGERS, 1)).isFalse();
  }

  private void hold(String user, String name, boolean isIdle) {
    holdings.newHolding(() -> isIdle, () -> displaced.add(name)).set(user(user), 1);
  }

  private static Tenant user(String name) {
    return Tenant.of(name, "");
  }
}
