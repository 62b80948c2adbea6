package io.flotilla.cli.store;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.transfer.ExportCommand;
import io.flotilla.cli.transfer.ImportCommand;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.Key;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.Printable;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla kv}: runs single operations on the store, over HTTP. */
@Command(name = "kv", mixinStandardHelpOptions = true, description = "Reads and writes keys.",
    subcommands = {ExportCommand.class, ImportCommand.class},
    footer = {"", "Use '-' as the value to read it from standard input.",
      "Put '--' before a key or value that begins with a hyphen: put -- KEY -VALUE",
      "Exit status: 0 success, 1 failed or key not found, 2 wrong usage."})
public final class KvCommand {
  private static final byte[] NO_BODY = new byte[0];
  private static final int NOT_FOUND = 404;
  private static final int PAGE_ITEMS = 1_000;

  /** The options of all subcommands, also of those for registers. */
  static final class Common {
    @Mixin
    EndpointOptions endpoints;

    @Option(names = "--json", description = "print JSON")
    boolean json;
  }

  /** The condition of a conditional write. */
  static final class Condition {
    @Option(names = "--if-version", paramLabel = "N", converter = Count.class,
        description = "only if the key has this version; 0: only if it is absent")
    private Long version;

    @Option(names = "--if-revision", paramLabel = "N", converter = Count.class, description = "only if the key was last changed at this revision")
    private Long revision;

    @Option(names = "--if-absent", description = "only if the key is absent")
    private boolean absent;

    private String query() {
      return version == null ? "" : "?version=" + version;
    }

    private Map<String, String> headers() {
      Map<String, String> headers = new HashMap<>();
      if (revision != null) {
        headers.put("If-Match", "\"" + revision + "\"");
      }
      if (absent) {
        headers.put("If-None-Match", "*");
      }
      return headers;
    }
  }

  /** The keys that a deletion removes. No part may be empty, or an unset variable in a script would widen the range. */
  static final class Range {
    @Option(names = "--prefix", paramLabel = "P", converter = KeyText.class, description = "all keys with this prefix")
    private String prefix;

    @Option(names = "--start", paramLabel = "KEY", converter = KeyText.class, description = "the keys from this one on")
    private String start;

    @Option(names = "--end", paramLabel = "KEY", converter = KeyText.class, description = "the keys before this one")
    private String end;

    private boolean isBounded() {
      return prefix != null || (start != null && end != null);
    }

    private String query() {
      return rangeQuery(prefix, start, end).toString();
    }
  }

  /** A version or a revision. */
  public static final class Count implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      if (!text.matches("\\d{1,18}")) {
        throw new TypeConversionException("'%s': must be a whole number of at most 18 digits".formatted(text));
      }
      return Long.valueOf(text);
    }
  }

  /** A number of an add. */
  public static final class Amount implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return Decimal.parse(text.getBytes(StandardCharsets.UTF_8)).orElseThrow(() ->
          new TypeConversionException("'%s': must be a whole number of 64 bits".formatted(Printable.line(text))));
    }
  }

  /** Checks a key against the store's limits. */
  static final class KeyText implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      try {
        return Key.of(text).toString();
      } catch (IllegalArgumentException refused) {
        throw new TypeConversionException(refused.getMessage());
      }
    }
  }

  /** The consistency of a read. */
  public enum Consistency {
    LINEARIZABLE, LEASE, STALE;

    private String parameter() {
      return "consistency=" + name().toLowerCase(Locale.ROOT);
    }
  }

  @Spec
  private CommandSpec spec;

  @Command(name = "put", mixinStandardHelpOptions = true, description = "Sets a key's value.")
  int put(@Mixin Common common, @Parameters(paramLabel = "KEY", converter = KeyText.class) String key,
      @Parameters(paramLabel = "VALUE") String value,
      @Option(names = "--ttl", paramLabel = "TIME", description = "delete the key after this time, such as 30s or 2h") String ttl,
      @Option(names = "--lease", paramLabel = "ID",
          description = "delete the key when this lease expires or is revoked; 'keep': the key keeps its lease") String lease)
      throws IOException {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    Optional.ofNullable(ttl).ifPresent(given -> query.add("ttl=" + Endpoints.encode(given)));
    Optional.ofNullable(lease).ifPresent(given -> query.add("lease=" + Endpoints.encode(given)));
    return write(common, new Request("PUT", keyPath(key) + query, Map.of(), Values.bytesOf(value)));
  }

  @Command(name = "batch", mixinStandardHelpOptions = true, description = "Applies several operations atomically, and prints the results as JSON.",
      footer = {"", "Example: {\"if\":[{\"key\":\"a\",\"absent\":true}],", "  \"then\":[{\"op\":\"put\",\"key\":\"a\",\"value\":\"MQ==\"}]}"})
  int batch(@Mixin Common common, @Parameters(paramLabel = "FILE", description = "the batch as JSON; '-': standard input") Path file)
      throws IOException {
    byte[] body = InputFile.body(file);
    out().println(Endpoints.ok(common.endpoints.open().write(new Request("POST", "/v1/batch", Map.of("Content-Type", "application/json"), body))));
    return 0;
  }

  @Command(name = "cas", mixinStandardHelpOptions = true, description = "Sets a key's value if a condition holds (compare and set).")
  int cas(@Mixin Common common, @ArgGroup(multiplicity = "1") Condition condition,
      @Parameters(paramLabel = "KEY", converter = KeyText.class) String key, @Parameters(paramLabel = "VALUE") String value)
      throws IOException {
    return write(common, new Request("PUT", keyPath(key) + condition.query(), condition.headers(), Values.bytesOf(value)));
  }

  @Command(name = "append", mixinStandardHelpOptions = true, description = "Appends to a key's value.")
  int append(@Mixin Common common, @Parameters(paramLabel = "KEY", converter = KeyText.class) String key,
      @Parameters(paramLabel = "SUFFIX") String suffix) throws IOException {
    return write(common, new Request("POST", keyPath(key) + "/append", Map.of(), Values.bytesOf(suffix)));
  }

  @Command(name = "add", mixinStandardHelpOptions = true, description = "Adds to the number in a key, and prints the sum.",
      footer = {"", "An absent key counts as 0. Example: add stock -3 --min 0"})
  int add(@Mixin Common common, @Parameters(paramLabel = "KEY", converter = KeyText.class) String key,
      @Parameters(paramLabel = "AMOUNT", converter = Amount.class, description = "a whole number; a negative one subtracts")
          long by,
      @Option(names = "--min", paramLabel = "N", converter = Amount.class, description = "fail if the sum would be lower")
          Long min,
      @Option(names = "--max", paramLabel = "N", converter = Amount.class, description = "fail if the sum would be higher")
          Long max) throws IOException {
    if (min != null && max != null && min > max) {
      throw new ParameterException(spec.subcommands().get("add"), "--min = " + min + ": must be at most --max = " + max);
    }
    String query = "?by=" + by + (min == null ? "" : "&min=" + min) + (max == null ? "" : "&max=" + max);
    return write(common, new Request("POST", keyPath(key) + "/add" + query, Map.of(), NO_BODY));
  }

  @Command(name = "delete", mixinStandardHelpOptions = true, description = "Removes a key, or a range of keys.",
      footer = {"", "A range is deleted page by page, so it is not atomic. If the command stops, run it again.",
        "Example: delete --prefix log/"})
  int delete(@Mixin Common common, @ArgGroup Condition condition, @Mixin Range range,
      @Parameters(index = "0", arity = "0..1", paramLabel = "KEY", converter = KeyText.class) String key)
      throws IOException, InterruptedException {
    if (key == null && condition == null && range.isBounded()) {
      return deleteRange(common, range);
    }
    if (key == null || !range.query().isEmpty()) {
      throw new ParameterException(spec.subcommands().get("delete"),
          "give a KEY, or --prefix, or both --start and --end; only a KEY can have a condition");
    }
    String query = condition == null ? "" : condition.query();
    Map<String, String> headers = condition == null ? Map.of() : condition.headers();
    return write(common, new Request("DELETE", keyPath(key) + query, headers, NO_BODY));
  }

  private int deleteRange(Common common, Range range) throws IOException, InterruptedException {
    RangeDeletion deletion = new RangeDeletion(common.endpoints.open(), range.query(), spec.commandLine().getErr());
    OptionalLong deleted = Interruption.reaching(deletion::run);
    deleted.ifPresent(keys -> out().println(common.json ? JSON.createObjectNode().put("deleted", keys) : "deleted " + keys));
    return deleted.isPresent() ? 0 : 1;
  }

  @Command(name = "get", mixinStandardHelpOptions = true, description = "Prints a key's value. Unless the output is a terminal, it has exactly the value's bytes.")
  int get(@Mixin Common common, @Parameters(paramLabel = "KEY", converter = KeyText.class) String key,
      @Option(names = "--consistency", defaultValue = "LINEARIZABLE", description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
          Consistency consistency) throws IOException {
    Endpoints.Answer answer = common.endpoints.open().send(Request.get(keyPath(key) + "?" + consistency.parameter()));
    if (answer.status() == NOT_FOUND) {
      throw new CommandFailedException("no key '%s'".formatted(Printable.line(key)));
    }
    if (!answer.isOk()) {
      throw new CommandFailedException(answer.problem());
    }
    byte[] value = answer.body();
    if (common.json) {
      ObjectNode found = JSON.createObjectNode().put("key", key).put("value", Base64.getEncoder().encodeToString(value));
      found.put("version", Long.parseLong(answer.headers().getOrDefault("flotilla-version", "0")));
      found.put("revision", Long.parseLong(answer.headers().getOrDefault("etag", "\"0\"").replace("\"", "")));
      out().println(found);
    } else {
      Values.print(value, out());
    }
    return 0;
  }

  @Command(name = "scan", mixinStandardHelpOptions = true, description = "Lists keys and values in key order.",
      footer = {"", "Control characters, and bytes that are not UTF-8, are shown as escapes. --json has the exact keys and values."})
  int scan(@Mixin Common common,
      @Option(names = "--prefix", defaultValue = "", paramLabel = "P", description = "only keys with this prefix") String prefix,
      @Option(names = "--start", paramLabel = "KEY", description = "only from this key on") String start,
      @Option(names = "--end", paramLabel = "KEY", description = "only before this key") String end,
      @Option(names = "--limit", defaultValue = "100", paramLabel = "N", description = "maximum number of keys (default: ${DEFAULT-VALUE})")
          int limit,
      @Option(names = "--reverse", description = "in descending key order") boolean reverse) throws IOException {
    if (limit < 1) {
      throw new ParameterException(spec.commandLine(), "--limit = " + limit + ": must be at least 1");
    }
    Endpoints endpoints = common.endpoints.open();
    StringJoiner range = rangeQuery(prefix, start, end);
    addParameter(range, "reverse", reverse ? "true" : "");
    String cursor = null;
    String lastKey = "";
    int left = limit;
    do {
      JsonNode page = page(endpoints, range, cursor, Math.min(left, PAGE_ITEMS));
      for (JsonNode item : page.path("items")) {
        printItem(item, common.json);
        lastKey = item.path("key").asString();
        left--;
      }
      cursor = page.path("cursor").asString(null);
    } while (cursor != null && left > 0);
    for (JsonNode next : cursor == null ? List.<JsonNode>of() : page(endpoints, range, cursor, 1).path("items")) {
      spec.commandLine().getErr().println("More keys follow after these %d. Raise --limit, or continue with %s '%s'."
          .formatted(limit, reverse ? "--end" : "--start", Printable.line(reverse ? lastKey : next.path("key").asString())));
    }
    return 0;
  }

  private static JsonNode page(Endpoints endpoints, StringJoiner range, String cursor, int items) throws IOException {
    StringJoiner query = new StringJoiner("&", "/v1/kv?", "").add("limit=" + items).merge(range);
    addParameter(query, "cursor", cursor);
    return Endpoints.ok(endpoints.send(Request.get(query.toString())));
  }

  private void printItem(JsonNode item, boolean json) {
    if (json) {
      out().println(item);
    } else {
      out().println(Printable.name(item.path("key").asString()) + "\t" + Printable.line(item.path("value").binaryValue()));
    }
  }

  private int write(Common common, Request request) throws IOException {
    JsonNode done = Endpoints.ok(common.endpoints.open().write(request));
    out().println(common.json ? done : Values.describe(done));
    return 0;
  }

  private static String keyPath(String key) {
    return "/v1/kv/" + Endpoints.encode(key);
  }

  private static StringJoiner rangeQuery(String prefix, String start, String end) {
    StringJoiner query = new StringJoiner("&");
    addParameter(query, "prefix", prefix);
    addParameter(query, "start", start);
    addParameter(query, "end", end);
    return query;
  }

  private static void addParameter(StringJoiner query, String name, String value) {
    if (value != null && !value.isEmpty()) {
      query.add(name + "=" + Endpoints.encode(value));
    }
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
