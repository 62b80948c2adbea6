package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.cluster.Contact;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeListTest {
  private static final String KEY = "flotilla.cluster.contacts";
  private static final List<String> HOSTS = List.of("10.0.0.1", "[::1]", "[fd00::2]", "db", "db-0.flotilla.shop.svc");
  private static final List<String> SEPARATORS = List.of(",", ", ", " ,\n  ", ",\r\n", ",,");
  private static final String NOISE = "=:,[]_.-@/%0 9nNé\u0000\n";

  private final Random random = new Random(37);

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', value = {
      "a:7355                | has 'a:7355': must be a list of ID=HOST:PORT",
      "n1=a:1,n2=b           | has 'n2=b': must be a list of ID=HOST:PORT",
      "n1=http://a:7355      | must be a list of ID=HOST:PORT",
      "n1=fd00::2:7355       | such as n1=10.0.0.1:7355,n2=[fd00::2]:7355",
      "n1=a:1 n2=b:2         | must be a list of ID=HOST:PORT",
      "N1=a:7355             | the id must be",
      "n1=a_b:7355           | a_b: must be an IP address, or a name",
      "n1=:7355              | must be an IP address, or a name",
      "n1=0.0.0.0:7355       | an address at which the other nodes reach this node",
      "n1=a:0                | the port must be from 1 to 65535",
      "n1=a:65536            | the port must be from 1 to 65535",
      "n1=a:1,n2=b:1,n1=c:1  | has 'n1=c:1': each id must be listed only once"})
  void aWrongNodeIsQuotedWithTheRule(String text, String message) {
    assertThatThrownBy(() -> NodeList.parse(KEY, text)).hasMessageContaining(KEY).hasMessageContaining(message);
  }

  @Test
  void everyListIsReadAsItWasWritten() {
    for (int round = 0; round < 1_000; round++) {
      List<Contact> nodes = randomNodes();
      assertThat(NodeList.parse(KEY, textOf(nodes))).isEqualTo(nodes);
    }
  }

  @Test
  void aDamagedListIsRefusedWithItsKeyOrGivesValidNodes() {
    for (int round = 0; round < 5_000; round++) {
      StringBuilder text = new StringBuilder(textOf(randomNodes()));
      int position = random.nextInt(text.length() + 1);
      text.replace(position, position + random.nextInt(3), String.valueOf(NOISE.charAt(random.nextInt(NOISE.length()))));
      List<Contact> nodes;
      try {
        nodes = NodeList.parse(KEY, text.toString());
      } catch (IllegalArgumentException refused) {
        assertThat(refused).hasMessageContaining(KEY);
        continue;
      }
      assertThat(NodeList.parse(KEY, textOf(nodes))).as("%s", text).isEqualTo(nodes);
    }
  }

  private List<Contact> randomNodes() {
    return IntStream.range(0, random.nextInt(6))
        .mapToObj(number -> new Contact("n" + number, anyOf(HOSTS), random.nextInt(1, 65_536))).toList();
  }

  private String textOf(List<Contact> nodes) {
    return nodes.stream().map(node -> node.id() + "=" + node.address()).collect(Collectors.joining(anyOf(SEPARATORS)));
  }

  private String anyOf(List<String> texts) {
    return texts.get(random.nextInt(texts.size()));
  }
}
