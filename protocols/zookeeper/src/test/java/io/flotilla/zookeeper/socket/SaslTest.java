package io.flotilla.zookeeper.socket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.zookeeper.gateway.ClientSocket.SaslStep;
import io.flotilla.zookeeper.gateway.RefusalCauses;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SaslTest {
  private static final String USERS = "# Who may connect\n\nalice:secret\n  zoë : pass: wörd#1 \t\n";

  @TempDir
  private Path folder;

  @Test
  void theFileIsReadAsEditorsSaveIt() throws IOException {
    for (Charset charset : List.of(UTF_8, UTF_16LE)) {
      SaslUsers users = SaslUsers.read(Files.writeString(folder.resolve("users"), "\uFEFF" + USERS.replace("\n", "\r\n"), charset));

      assertThat(users.passwordOf("alice")).contains("secret");
      assertThat(users.passwordOf("zoë")).contains("pass: wörd#1");
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "alice=secret|line 1 must be NAME:PASSWORD",
      "a:b;alice:|line 2 must be NAME:PASSWORD",
      ":secret|line 1 must be NAME:PASSWORD",
      "al ice:secret|no space",
      "a:secret;;a:secret|line 3 repeats",
      "a:secretü|line 1 must be UTF-8",
      "' # secret'|at least one line"})
  void aWrongLineIsNamedButNotShown(String lines, String message) throws IOException {
    Path file = Files.writeString(folder.resolve("users"), lines.replace(';', '\n'), ISO_8859_1);

    assertThatThrownBy(() -> SaslUsers.read(file)).hasMessageStartingWith(file.toString()).hasMessageContaining(message)
        .message().doesNotContain("secret");
  }

  @Test
  void anyTextIsReadOrRefusedWithItsRule() {
    Random random = new Random(1);
    List<String> pieces = List.of("a", "ü", ":", ":", "#", " ", "\t", "\n", "\u00a0", "\u200b", "\"", "\0", "\u2028");
    int accepted = 0;
    for (int round = 0; round < 20_000; round++) {
      String text = String.join("", random.ints(random.nextInt(8), 0, pieces.size()).mapToObj(pieces::get).toList());
      try {
        assertThat(SaslUsers.parse(text).isEmpty()).isFalse();
        accepted++;
      } catch (IllegalArgumentException refused) {
        assertThat(refused).hasMessageMatching("(line \\d+ |must have ).*");
      }
    }
    assertThat(accepted).isPositive();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "alice|alice|secret|",
      "zoë|zoë|pass: wörd#1|",
      "alice|alice|guess|password is wrong",
      "mallory|mallory|secret|not in the file",
      "alice|zoë|secret|authorization id"})
  void aClientMustKnowThePasswordOfTheNameThatItClaims(String name, String claimed, String password, String reason) throws SaslException {
    SaslClient client = clientOf(name, claimed, password);

    SaslStep last = exchange(client, token -> token);

    if (reason == null) {
      SaslStep.Authenticated proof = (SaslStep.Authenticated) last;
      assertThat(proof.name()).isEqualTo(name);
      var _ = client.evaluateChallenge(proof.token());
      assertThat(client.isComplete()).isTrue();
    } else {
      SaslStep.Failed failed = (SaslStep.Failed) last;
      assertThat(failed.claimedUser()).isEqualTo(name);
      assertThat(failed.cause().reason()).contains(reason);
    }
  }

  @ParameterizedTest
  @CsvSource({"alice, secret, true", "alice, secre, false", "alice, secrets, false", "alice, '', false", "mallory, '', false"})
  void aDigestNeedsTheWholePasswordOfAKnownUser(String name, String password, boolean isRight) {
    assertThat(SaslUsers.parse(USERS).hasPassword(name, password)).isEqualTo(isRight);
  }

  @Test
  void anotherMechanismOrANodeWithoutUsersIsNoWrongPassword() {
    byte[] kerberos = {0x60, 1, 2};

    assertThat(new SaslExchange(SaslUsers.parse(USERS), Optional.empty()).next(kerberos))
        .isEqualTo(new SaslStep.Failed("", RefusalCauses.KERBEROS_IS_OFF));
    assertThat(new SaslExchange(SaslUsers.NONE, Optional.empty()).next(new byte[0])).isEqualTo(new SaslStep.Failed("", RefusalCauses.SASL_IS_OFF));
  }

  @Test
  void aDamagedTokenFailsWithoutAnException() throws SaslException {
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      SaslStep last = exchange(clientOf("alice", "alice", "guess"), token -> {
        byte[] damaged = Arrays.copyOf(token, random.nextBoolean() ? token.length : 1 + random.nextInt(token.length));
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
        return damaged;
      });

      assertThat(last).isInstanceOf(SaslStep.Failed.class);
    }
  }

  private static SaslStep exchange(SaslClient client, UnaryOperator<byte[]> network) throws SaslException {
    SaslExchange server = new SaslExchange(SaslUsers.parse(USERS), Optional.empty());
    SaslStep.Challenge challenge = (SaslStep.Challenge) server.next(new byte[0]);
    return server.next(network.apply(client.evaluateChallenge(challenge.token())));
  }

  private static SaslClient clientOf(String name, String claimed, String password) throws SaslException {
    return Sasl.createSaslClient(new String[] {"DIGEST-MD5"}, claimed, "zookeeper", "zk-sasl-md5", Map.of(), callbacks -> {
      for (Callback callback : callbacks) {
        switch (callback) {
          case NameCallback asked     -> asked.setName(name);
          case PasswordCallback asked -> asked.setPassword(password.toCharArray());
          case RealmCallback realm    -> realm.setText(realm.getDefaultText());
          default                     -> throw new AssertionError(callback);
        }
      }
    });
  }
}
