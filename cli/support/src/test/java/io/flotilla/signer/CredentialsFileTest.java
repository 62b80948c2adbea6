package io.flotilla.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CredentialsFileTest {
  private static final ClientKey KEY = new ClientKey("ID", "hidden/+#=");
  private final Random random = new Random(1);

  @Test
  void everyLayoutGivesTheKeyOfTheProfile() throws IOException {
    for (int i = 0; i < 1_000; i++) {
      String text = randomFile();
      assertThat(CredentialsFile.parse("file", text, "default")).as(text).isEqualTo(KEY);
    }
  }

  @Test
  void aDamagedFileGivesAKeyOrAnErrorWithoutTheSecret() {
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder(randomFile());
      int at = random.nextInt(text.length());
      text.replace(at, at + random.nextInt(9), oneOf("", "[", "]", "=", "\n", "\0", "ü", " #"));
      try {
        assertThat(CredentialsFile.parse("file", text.toString(), "default").id()).matches("[!-~]+");
      } catch (IOException refused) {
        assertThat(refused).hasMessageStartingWith("file").hasMessageNotContaining("hidden");
      }
    }
  }

  private String randomFile() {
    String other = "[other]\naws_access_key_id = OTHER";
    return Stream.of(oneOf("", other), oneOf("[default]", "[ default ]"), oneOf("", "# a = b", "region = x"),
            oneOf("aws_access_key_id = ", "AWS_ACCESS_KEY_ID=") + KEY.id(), "aws_secret_access_key =" + KEY.secret(), oneOf("", other))
        .map(line -> oneOf("", " ", "\t") + line + oneOf("", " ", " ; note"))
        .collect(Collectors.joining(oneOf("\n", "\r\n", "\r")));
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
