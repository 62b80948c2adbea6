package io.flotilla.cli.store;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.store.KvCommand.Common;
import io.flotilla.kv.register.Registers;
import io.flotilla.text.Printable;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;

/** {@code flotilla register}: runs single operations on registers, over HTTP. */
@Command(name = "register", mixinStandardHelpOptions = true,
    description = "Reads and writes registers: small values without a leader.",
    footer = {"", "Use '-' as the value to read it from standard input.",
      "Put '--' before a name or value that begins with a hyphen: put -- NAME -VALUE",
      "If an error ends with '(unknown)', the write may have been applied.",
      "Exit status: 0 success, 1 failed or register not found, 2 wrong usage."})
public final class RegisterCommand {
  private static final String REGISTERS = "/v1/registers";

  /** The condition of a write. */
  static final class Condition {
    @Option(names = "--if-version", paramLabel = "N", converter = KvCommand.Count.class,
        description = "only if the register has this version; 0: only if it is absent")
    private Long version;

    private String query() {
      return version == null ? "" : "?version=" + version;
    }
  }

  /** Checks the length of a name. */
  static final class Name implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      int bytes = text.getBytes(StandardCharsets.UTF_8).length;
      if (bytes == 0 || bytes > Registers.MAX_NAME_BYTES) {
        throw new TypeConversionException(bytes + " bytes: must be 1 to " + Registers.MAX_NAME_BYTES);
      }
      return text;
    }
  }

  @Spec
  private CommandSpec spec;

  @Command(name = "get", mixinStandardHelpOptions = true,
      description = "Prints a register's value. Unless the output is a terminal, it has exactly the value's bytes.",
      footer = {"", "--json also prints the version, and has the value in base64."})
  void get(@Mixin Common common, @Parameters(paramLabel = "NAME", converter = Name.class) String name) throws IOException {
    Endpoints.Answer answer = common.endpoints.open().send(Request.get(pathOf(name)));
    if (!answer.isOk()) {
      boolean isAbsent = answer.status() == HttpURLConnection.HTTP_NOT_FOUND;
      throw new CommandFailedException(isAbsent ? "no register '%s'".formatted(Printable.line(name)) : answer.problem());
    }
    if (common.json) {
      long version = Long.parseLong(answer.headers().getOrDefault("flotilla-version", "0"));
      out().println(JSON.createObjectNode().put("name", name).put("value", answer.body()).put("version", version));
    } else {
      Values.print(answer.body(), out());
    }
  }

  @Command(name = "put", mixinStandardHelpOptions = true, description = "Sets a register's value, and prints its new version.")
  void put(@Mixin Common common, @Mixin Condition condition,
      @Parameters(paramLabel = "NAME", converter = Name.class) String name,
      @Parameters(paramLabel = "VALUE", description = "at most 1 KiB; '-': standard input") String value) throws IOException {
    byte[] bytes = Values.open(value).readNBytes(Registers.MAX_VALUE_BYTES + 1);
    if (bytes.length > Registers.MAX_VALUE_BYTES) {
      throw new CommandFailedException("VALUE: must have at most " + Registers.MAX_VALUE_BYTES + " bytes; a key can hold more");
    }
    Map<String, String> headers = Map.of("Content-Type", "application/octet-stream");
    write(common, new Request("PUT", pathOf(name) + condition.query(), headers, bytes));
  }

  @Command(name = "delete", mixinStandardHelpOptions = true, description = "Removes a register.")
  void delete(@Mixin Common common, @Mixin Condition condition,
      @Parameters(paramLabel = "NAME", converter = Name.class) String name) throws IOException {
    write(common, Request.of("DELETE", pathOf(name) + condition.query()));
  }

  @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the names of the registers that you may read.",
      footer = {"", "Control characters are shown as escapes.", "--json has the exact names, and the nodes that store the registers."})
  void list(@Mixin Common common) throws IOException {
    JsonNode listed = Endpoints.ok(common.endpoints.open().send(Request.get(REGISTERS)));
    if (common.json) {
      out().println(listed);
    } else {
      listed.path("names").forEach(name -> out().println(Printable.name(name.asString())));
    }
  }

  /** Registers have no sessions. A second copy could overwrite a later value, or fail because the first one succeeded. */
  private void write(Common common, Request request) throws IOException {
    JsonNode done = Endpoints.ok(common.endpoints.open().sendAtMostOnce(request));
    out().println(common.json ? done : Values.describe(done));
  }

  private static String pathOf(String name) {
    return REGISTERS + "/" + Endpoints.encode(name);
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
