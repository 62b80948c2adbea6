package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.Contact;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariablesTest {
  private static final Config NOTHING = ConfigFactory.empty();

  private static Variables with(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(Map.of("FLOTILLA_NODE_ID", "n1", "FLOTILLA_PERSISTENCE_DIRECTORY", "/srv/node 1"));
    all.putAll(more);
    return new Variables(all);
  }

  private static String refusalOf(Variables variables, Config arguments) {
    Throwable refused = catchThrowable(() -> NodeSettings.from(arguments.withFallback(variables.config())));
    return variables.nameIn(refused.getMessage(), arguments);
  }

  @Test
  void eachKeyHasAVariableOfItsOwn() {
    assertThat(Variables.allKeys().stream().map(Variables::nameOf)).contains("FLOTILLA_HTTP_PORT").doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[A-Z0-9_]+"))
        .noneMatch(name -> Variables.OF_OTHER_PROGRAMS.matcher(name).matches());
  }

  @Test
  void everyKeyAcceptsItsDefaultAsAText() {
    Config defaults = ConfigFactory.defaultReference();
    Map<String, String> environment = new HashMap<>();
    Variables.allKeys().stream().filter(key -> !(defaults.getAnyRef(key) instanceof List))
        .forEach(key -> environment.put(Variables.nameOf(key), defaults.getString(key)));
    environment.values().removeIf(String::isEmpty);
    NodeSettings plain = NodeSettings.from(with(Map.of()).config());

    NodeSettings settings = NodeSettings.from(with(environment).config());

    assertThat(settings.http()).usingRecursiveComparison().isEqualTo(plain.http()); // Each node has its own quotas.
    assertThat(List.of(settings.kv(), settings.raft(), settings.placement()))
        .isEqualTo(List.of(plain.kv(), plain.raft(), plain.placement()));
  }

  @Test
  void aNodeNeedsNoFile() {
    NodeSettings settings = NodeSettings.from(with(Map.of(
        "FLOTILLA_HTTP_PORT", "9000\r\n",
        "FLOTILLA_REMOTING_PORT", "",
        "FLOTILLA_MAPREDUCE_FOLDERS", "/in,/out",
        "FLOTILLA_CLUSTER_INITIAL_NODES", "n1=127.0.0.1:7355,n2=[::1]:7356")).config());

    assertThat(settings.folder()).isEqualTo(Path.of("/srv/node 1"));
    assertThat(settings.httpUrl()).isEqualTo("http://127.0.0.1:9000");
    assertThat(settings.contacts()).containsExactly(settings.self(), new Contact("n2", "[::1]", 7356));
    assertThat(settings.founding()).containsOnlyKeys("meta", "g1");
  }

  @ParameterizedTest(name = "{0}={1}")
  @CsvSource(delimiter = '|', value = {
      "FLOTILLA_HTTP_PORT               | eighty  | FLOTILLA_HTTP_PORT = eighty: must be a whole number",
      "FLOTILLA_RAFT_HEARTBEAT_INTERVAL | soon    | FLOTILLA_RAFT_HEARTBEAT_INTERVAL = soon: must be",
      "FLOTILLA_REMOTING_BIND_HOST      | 0.0.0.0 | FLOTILLA_REMOTING_BIND_HOST = 0.0.0.0: must be a loopback address",
      "FLOTILLA_CLUSTER_CONTACTS        | a:1     | FLOTILLA_CLUSTER_CONTACTS has 'a:1': must be",
      "FLOTILLA_LOG_FORMAT              | xml     | FLOTILLA_LOG_FORMAT = xml: must be text or json",
      "FLOTILLA_LOG_LEVEL               | loud    | FLOTILLA_LOG_LEVEL = loud: must be debug or info or warn or error",
      "FLOTILLA_KV_MAX_VALUE_SIZE       | 2 MiB   | FLOTILLA_KV_MAX_VALUE_SIZE"})
  void aWrongValueNamesItsVariable(String name, String value, String message) {
    assertThat(refusalOf(with(Map.of(name, value)), NOTHING)).contains(message);
  }

  @Test
  void aWrongArgumentIsNotBlamedOnTheVariableThatItOverrides() {
    assertThat(refusalOf(with(Map.of("FLOTILLA_HTTP_PORT", "80")), NodeMain.setting("flotilla.http.port", "eighty")))
        .startsWith("flotilla.http.port = eighty");
  }

  @Test
  void aMissingFileNamesItsVariableAndNoPassword() {
    Variables variables = with(Map.of(
        "FLOTILLA_REMOTING_TLS_KEY_STORE", "/missing/node.p12", "FLOTILLA_REMOTING_TLS_PASSWORD", "swordfish",
        "FLOTILLA_REMOTING_TLS_TRUST_STORE", "/missing/node.p12", "FLOTILLA_REMOTING_TLS_TRUST_STORE_PASSWORD", "swordfish"));

    assertThat(refusalOf(variables, NOTHING)).contains("FLOTILLA_REMOTING_TLS_KEY_STORE").doesNotContain("swordfish");
    assertThat(refusalOf(with(Map.of("FLOTILLA_HTTP_TLS_PASSWORD", "swordfish")), NOTHING)).doesNotContain("swordfish");
  }

  @Test
  void anUnknownNameOnlyWarnsAndItsValueIsNotShown() {
    Variables variables = with(Map.of("FLOTILLA_HTTP_TLS_PASWORD", "swordfish", "FLOTILLA_PORT", "tcp://10.0.0.1:8080",
        "FLOTILLA_HTTP_PORT", "tcp://10.0.0.1:8080", "FLOTILLA_SERVICE_HOST", "10.0.0.1"));

    assertThat(NodeSettings.from(variables.config()).http().port()).isEqualTo(8080);
    assertThat(variables.warnings(NOTHING)).containsExactly(
        "The variable FLOTILLA_HTTP_PORT is ignored, because it is the link of a Kubernetes service",
        "The variable FLOTILLA_HTTP_TLS_PASWORD has no effect, because no setting has this name. "
            + "Did you mean FLOTILLA_HTTP_TLS_PASSWORD?",
        "The variable FLOTILLA_PORT is ignored, because it is the link of a Kubernetes service",
        "The variable FLOTILLA_SERVICE_HOST has no effect, because no setting has this name");
  }

  @ParameterizedTest
  @ValueSource(strings = {"FLOTILLA_ACCESS", "FLOTILLA_HTTP_TLS_CERTIFICATE", "FLOTILLA_REMOTING_TLS_KEY_STORE",
      "FLOTILLA_ETCD_TLS_CLIENT_CA", "FLOTILLA_ZOOKEEPER_SASL_USERS"})
  void anEmptyVariableOfSecurityWarns(String name) {
    Variables variables = new Variables(Map.of(name, "\n", "FLOTILLA_HTTP_HOST", "", "FLOTILLA_HTTP_TLS_PASSWORD", ""));

    assertThat(variables.warnings(NOTHING)).singleElement().asString().startsWith("The variable " + name + " is empty");
    assertThat(variables.config().isEmpty()).isTrue();
  }

  @Test
  void theVariablesOfCommandsAndOfSubstitutionsAreKnown() {
    Variables variables = with(Map.of("FLOTILLA_NODE_OPTIONS", "-Xmx1g", "FLOTILLA_TOKEN", "1", "FLOTILLA_LEASE", "1",
        "FLOTILLA_ENDPOINT", "http://a:1", "FLOTILLA_ACCESS_TOKEN", "t", "FLOTILLA_RACK", "a", "PATH", "/bin"));

    assertThat(variables.warnings(ConfigFactory.parseString("flotilla.node.zone = ${?FLOTILLA_RACK}"))).isEmpty();
  }

  @Test
  void aVariableThatTheFileSubstitutesDoesNotOverrideIt() {
    Config file = ConfigFactory.parseString("flotilla.persistence.directory = ${FLOTILLA_PERSISTENCE_DIRECTORY}\"/n1\"");

    Config overrides = with(Map.of()).overriding(file);

    assertThat(overrides.hasPath("flotilla.persistence.directory")).isFalse();
    assertThat(overrides.getString("flotilla.node.id")).isEqualTo("n1");
  }
}
