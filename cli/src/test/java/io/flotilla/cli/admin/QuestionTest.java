package io.flotilla.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.common.AdminRequests;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;

class QuestionTest {
  @Command
  static final class Ask implements Callable<Integer> {
    @Mixin
    AdminRequests cluster;
    @Mixin
    Question question;
    /** The last one is repeated. */
    @Parameters
    List<String> looks;

    @Override
    public Integer call() throws IOException, InterruptedException {
      return question.answer(cluster, () -> switch (looks.size() > 1 ? looks.removeFirst() : looks.getFirst()) {
        case "yes" -> List.of();
        case "no" -> List.of("it is needed");
        default -> throw new IOException("it does not respond");
      }, new Question.Wording(JsonNodeFactory.instance.objectNode(), "ok", "Yes."));
    }
  }

  /** A script stops its node after an unknown answer, so one lost response must not replace a no. */
  @ParameterizedTest
  @CsvSource({"yes, 0", "no yes, 3", "silent, 1", "--wait 3600 no silent yes, 0", "--wait 2 no silent, 3", "--wait 1 silent, 1"})
  void theExitStatusIsTheAnswer(String arguments, int status) {
    assertThat(new CommandLine(new Ask()).setErr(new PrintWriter(Writer.nullWriter())).execute(arguments.split(" ", -1))).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --json yes | {"ok":true}
      --json no  | {"ok":false,"reasons":["it is needed"]}
      yes        | Yes.
      no         | ''
      """)
  void bothAnswersObeyTheOptionForJson(String arguments, String printed) {
    StringWriter out = new StringWriter();

    new CommandLine(new Ask()).setOut(new PrintWriter(out)).setErr(new PrintWriter(Writer.nullWriter())).execute(arguments.split(" ", -1));

    assertThat(out.toString().strip()).isEqualTo(printed);
  }
}
