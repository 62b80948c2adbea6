package io.flotilla.zookeeper.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrincipalNamesTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "DEFAULT|ann@OWN|false|false|ann@OWN",
      "DEFAULT|hbase/h1@OWN|false|false|hbase/h1@OWN",
      "DEFAULT|hbase/h1@OWN|true|false|hbase@OWN",
      "DEFAULT|hbase/h1@OWN|false|true|hbase/h1",
      "DEFAULT|hbase/h1@OWN|true|true|hbase",
      "DEFAULT|ann@OTHER|true|true|",
      "DEFAULT|ann@own|true|true|",
      "DEFAULT|a/b/c@OWN|true|true|",
      "DEFAULT|hbase\\/h1@OWN|false|false|",
      "RULE:[1:$1@$0](.*@OTHER)s/@.*// DEFAULT|ann@OTHER|true|true|ann",
      "RULE:[1:$1@$0](.*@OTHER)s/@.*// DEFAULT|ann@OTHERS|true|true|",
      "RULE:[2:$1@$0](.*@ONE.TEST)s/@.*//DEFAULT|hbase/h1@ONE.TEST|true|true|hbase",
      "RULE:[2:$1@$0](.*@ONE.TEST)s/@.*//DEFAULT|ann@OWN|true|true|ann",
      "RULE:[3:$3]RULE:[1:$1]s/n/m/gDEFAULT|ann@OWN|true|true|amm",
      "RULE:[1:$1@$0](.*@OTHER)s/@.*//|ann@OWN|true|true|",
      "RULE:[2:$1@$0](rm@OWN)s/.*/yarn/ DEFAULT|rm/h1@OWN|false|true|yarn/h1",
      "RULE:[1:$1]s/(n)/$1x/g|ann@OWN|true|true|anxnx",
      "RULE:[1:$1@$0] DEFAULT|ann@OWN|true|true|",
      "RULE:[1:$1]s/.*//|ann@OWN|true|true|"})
  void theFirstRuleThatAppliesGivesTheName(String rules, String principal, boolean removesHost, boolean removesRealm, String name) {
    PrincipalNames names = new PrincipalNames(PrincipalNames.rulesIn("rules", rules), "OWN", removesHost, removesRealm);

    assertThat(names.nameOf(principal)).isEqualTo(Optional.ofNullable(name));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"default|1: must be DEFAULT", "DEFAULT RULE:[1:$1]s/a/b/L|2: must be DEFAULT",
      "RULE:[1:$2]|1: its format must use only $0 to $1", "RULE:[1:$1]([)|1: Unclosed", "RULE:[1:$1]s/a/$1/|1: No group 1"})
  void aWrongRuleIsNamed(String rules, String message) {
    assertThatThrownBy(() -> PrincipalNames.rulesIn("rules", rules)).hasMessageStartingWith("rules, rule " + message);
  }

  @Test
  void anyRulesAreRefusedOrGiveOnlyShortNames() {
    Random random = new Random(1);
    List<String> pieces = List.of("$0", "$1", "$2", "$", "@", ".*", "a", "(", ")", "\\", "/", "|", "");
    Supplier<String> text = () -> String.join("", random.ints(random.nextInt(3), 0, pieces.size()).mapToObj(pieces::get).toList());
    int mapped = 0;
    for (int round = 0; round < 20_000; round++) {
      String rule = "RULE:[%d:%s](%s)s/%s/%s/".formatted(1 + random.nextInt(2), text.get(), text.get(), text.get(), text.get());
      List<PrincipalNames.Rule> rules;
      try {
        rules = PrincipalNames.rulesIn("rules", rule);
      } catch (IllegalArgumentException refused) {
        assertThat(refused).hasMessageStartingWith("rules, rule ");
        continue;
      }
      Optional<String> name = new PrincipalNames(rules, "R", true, true).nameOf(random.nextBoolean() ? "a@R" : "a/$1@R");
      name.ifPresent(found -> assertThat(found).matches("[^/@]+"));
      mapped += name.isPresent() ? 1 : 0;
    }
    assertThat(mapped).isPositive();
  }
}
