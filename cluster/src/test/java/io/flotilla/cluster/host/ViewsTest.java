package io.flotilla.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryFixture;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ViewsTest {
  @Test
  void theRegistryCorrectsARememberedAddressButNotAConfiguredOne() {
    ClusterView remembered = Views.remembered(Views.configured(List.of(new Contact("n1", "configured", 1))),
        NodeRecord.blank("folder").withAddresses(new TreeMap<>(Map.of("n1", "old:1", "n2", "old:2"))));
    assertThat(remembered.addresses()).containsEntry("n1", "configured:1").containsEntry("n2", "old:2");

    ClusterView view = Views.registered(remembered, Set.of("n1"), Registry.EMPTY, RegistryFixture.threeNodes());

    assertThat(view.addresses()).containsEntry("n1", "configured:1").containsEntry("n2", "127.0.0.1:7000");
  }
}
