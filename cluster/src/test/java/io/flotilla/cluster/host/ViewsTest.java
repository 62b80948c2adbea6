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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ViewsTest {
  @Test
  void theRegistryCorrectsARememberedAddressButNotAConfiguredOne() {
    FormerAddresses none = new FormerAddresses(new Contact("n2", "old", 2), Map.of(), Map.of("n2", "old:2"));
    ClusterView remembered = Views.remembered(Views.configured(List.of(new Contact("n1", "configured", 1))),
        NodeRecord.blank("folder").withAddresses(new TreeMap<>(Map.of("n1", "old:1", "n2", "old:2"))), none);
    assertThat(remembered.addresses()).containsEntry("n1", "configured:1").containsEntry("n2", "old:2");

    ClusterView view = Views.registered(remembered, Set.of("n1"), none, Registry.EMPTY, RegistryFixture.threeNodes());

    assertThat(view.addresses()).containsEntry("n1", "configured:1").containsEntry("n2", "127.0.0.1:7000");
  }

  @ParameterizedTest
  @CsvSource({"d, n1=a n2=b, true",   // only this node has moved
      "c, n1=x n2=y, true",           // only the others have moved
      "z, n1=x n2=b, true",
      "z, n1=x n2=y, false",
      "a, n1=b n2=c, false",          // the nodes have swapped their addresses
      "z, n9=x, false"})
  void aNodeKeepsStoredAddressesUnlessItAndAllItsContactsHaveMoved(String ownHost, String contacts, boolean isKept) {
    Map<String, String> configured = Stream.of(contacts.split(" ")).map(contact -> contact.split("=", 2))
        .collect(Collectors.toMap(contact -> contact[0], contact -> contact[1] + ":1"));
    FormerAddresses former = new FormerAddresses(new Contact("n3", ownHost, 1), configured,
        Map.of("n1", "a:1", "n2", "b:1", "n3", "c:1", "n4", "e:1"));

    assertThat(former.isUsable("n4", "e:1")).isEqualTo(isKept);
  }
}
