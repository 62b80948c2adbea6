package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.ApiContract;
import io.flotilla.node.NodeMain;
import io.flotilla.scenarios.compatibility.Ledger.Line;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Compares all commands, options and routes with {@code commands.txt}. {@link ExchangesTest} checks what they do. */
class CommandsAndRoutesTest {
  private static final Set<String> OF_EVERY_COMMAND = Set.of("--help", "--version");
  private static final Pattern OPTION = Pattern.compile("(argument [^:]+): (-\\S+)");

  private final Ledger ledger = new Ledger(Levels.FOLDER.resolve("commands.txt"));

  CommandsAndRoutesTest() throws IOException {}

  @Test
  void everyCommandAndRouteIsListedAndUnchanged() throws Exception {
    List<Offer> today = new ArrayList<>(routes());
    LocalCommandLine.create().getSubcommands().forEach((name, command) ->
        addCommand(name, (name.equals("node") ? new CommandLine(new NodeMain()) : command).getCommandSpec(), today));

    Offer.compare(today, ledger, _ -> "Scripts and programs use this, so keep it. Add the new form beside it.",
        _ -> "Released scripts do not give this argument. Make it optional, with a default that keeps the old behaviour.");
  }

  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#released")
  void everyReleasedCommandAndRouteHasARecordedExchange(int level) throws IOException {
    List<String> recorded = Exchange.readAll(Levels.file(level, ExchangesTest.FILE)).stream().map(Exchange::title).toList();
    List<String> subjects = ledger.lines().stream().filter(line -> line.level() == level).map(Line::subject).toList();
    Stream<String> leaves = subjects.stream().filter(subject -> subject.matches("(route|command) .*"))
        .filter(subject -> subjects.stream().noneMatch(below -> below.startsWith(subject + " ")));

    assertThat(leaves.filter(subject -> recorded.stream().noneMatch(title -> title.matches(patternOf(subject)))))
        .as("without a recorded exchange of level %d", level).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#releasedFromSix")
  void everyReleasedOptionIsInACommandThatSucceeded(int level) throws IOException {
    List<String> succeeded = Exchange.readAll(Levels.file(level, ExchangesTest.FILE)).stream()
        .filter(exchange -> exchange.answer().path("status").asInt() == 0).map(Exchange::title).toList();
    for (Line line : ledger.lines()) {
      Matcher option = OPTION.matcher(line.subject());
      if (line.level() == level && option.lookingAt()) {
        assertThat(succeeded).as(line.subject()).filteredOn(command -> command.matches(patternOf(option.group(1))))
            .anyMatch(command -> List.of(command.split(" ")).contains(option.group(2)));
      }
    }
  }

  /** The name of a table stands between {@code table} and its subcommand. */
  private static String patternOf(String subject) {
    return subject.substring(subject.indexOf(' ') + 1).replaceFirst("^table ", "table [^ ]+ ")
        .replaceAll("\\{\\w+}", "[^/?]+") + "([ ?].*)?";
  }

  /** Only a running node has its routes. So this reads the OpenAPI description, which {@code ManualTest} compares with a node. */
  private static List<Offer> routes() {
    return ApiContract.operations().stream().map(line -> Offer.of("route " + line.substring(0, line.lastIndexOf(' ')))).toList();
  }

  private static void addCommand(String name, CommandSpec command, List<Offer> offers) {
    offers.add(Offer.of("command " + name));
    command.options().stream().filter(option -> !OF_EVERY_COMMAND.contains(option.longestName())).forEach(option ->
        Stream.of(option.names()).forEach(flag -> addArgument(name, flag, option, offers)));
    command.positionalParameters().forEach(parameter -> addArgument(name, "#" + parameter.index(), parameter, offers));
    command.subcommands().forEach((word, below) -> addCommand(name + " " + word, below.getCommandSpec(), offers));
  }

  private static void addArgument(String command, String name, ArgSpec argument, List<Offer> offers) {
    String place = command + ": " + name;
    String form = argument.arity().max() == 0 ? "" : " VALUE";
    offers.add(Offer.of("argument " + place + form));
    if (argument.isMultiValue()) {
      offers.add(Offer.of("repeats %s %s".formatted(place, (argument.arity() + " " + argument.splitRegex()).strip())));
    }
    if (argument.defaultValue() != null) {
      offers.add(Offer.of("default %s '%s'".formatted(place, argument.defaultValue())));
    }
    if (argument.completionCandidates() != null) {
      argument.completionCandidates().forEach(choice -> offers.add(Offer.of("choice " + place + " " + choice)));
    }
    boolean isAlternative = argument.group() != null && argument.group().exclusive();
    if (argument.required() && !isAlternative) {
      offers.add(Offer.closedBy("command " + command, "required " + place));
    }
  }
}
