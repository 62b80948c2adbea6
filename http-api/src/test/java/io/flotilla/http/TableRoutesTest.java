package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.StoredTable;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The routes of tables, with the real client and state machine. Each test has its own rows or tables. */
class TableRoutesTest {
  private static final String WEB = "{'families':{'page':{'versions':3},'stats':{'maxAge':'30d'}}}";
  private static final String SET = "{'then':[{'op':'set','column':'page:a','value':'eA=='}]}";
  private static final String SESSION = "123e4567-e89b-12d3-a456-426614174000";

  private static TestServer server;

  @BeforeAll
  static void start() {
    server = new TestServer("");
    expect(201, "PUT", "web", WEB);
    expect(200, "POST", "web/rows/bad", "{'then':[{'op':'set','column':'page:text','value':'eA=='},"
        + "{'op':'increment','column':'stats:max','by':9223372036854775807}]}");
    server.groupClient.put("tables/taken/key", new byte[1]).toCompletableFuture().join();
    server.groupClient.put("tables/going/", StoredTable.CODEC.encode(new StoredTable.DroppingTable(
        new TreeMap<>(Map.of("page", Family.keeping(1)))))).toCompletableFuture().join();
    for (int first = 0; first < 11_000; first += 1_000) {
      expect(200, "POST", "web/rows/wide", sets(first, 1_000, i -> "page:" + i));
    }
    for (int first = 0; first < 1_200; first += 400) {
      expect(200, "POST", "web/rows/long", sets(first, 400, i -> "page:" + i + "q".repeat(1_000)));
    }
    expect(200, "POST", "web/rows/large", large("page:a"));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void aTableIsCreatedChangedListedAndDropped() {
    assertThat(expect(201, "PUT", "life", WEB)).startsWith(
        "{'name':'life','families':{'page':{'versions':3},'stats':{'versions':1,'maxAge':'30d'}},'state':'active',");
    expect(200, "PUT", "life", WEB);
    expect(200, "POST", "life/rows/r", SET);
    String changed = expect(200, "PUT", "life", "{'families':{'page':{},'stats':{},'more':{}}}");
    expect(200, "POST", "life/rows/r", SET.replace("page", "more"));

    assertThat(expect(200, "GET", "life", "")).isEqualTo(changed);
    assertThat(server.get("/v1/tables").body().replace('"', '\'')).contains(changed, "'dropping'").doesNotContain("taken");
    assertThat(expect(200, "DELETE", "life", "")).isEqualTo("{'dropped':true}");
    assertThat(keys(server, "tables/life")).isEmpty();
    expect(404, "GET", "life/rows/r", "");
    expect(201, "PUT", "life", WEB);
  }

  @Test
  void aChangeKeepsTheFamiliesAndRulesThatItDoesNotName() {
    expect(201, "PUT", "kept", WEB);

    assertThat(expect(200, "PUT", "kept", "{'families':{'page':{},'links':{}}}"))
        .contains("{'links':{'versions':1},'page':{'versions':3},'stats':{'versions':1,'maxAge':'30d'}}");
    assertThat(expect(200, "PUT", "kept", "{'families':{'page':{'maxAge':'1d'},'stats':{'versions':2}}}"))
        .contains("'page':{'versions':3,'maxAge':'1d'},'stats':{'versions':2,'maxAge':'30d'}}");
    assertThat(expect(200, "PUT", "kept", "{'families':{'page':{'maxAge':'none'}}}")).contains("'page':{'versions':3},");
  }

  @Test
  void aLateDropLeavesTheNewTable() {
    String[] old = {"Flotilla-Incarnation", numberIn(expect(201, "PUT", "daily", WEB), "incarnation")};
    assertThat(expect(200, "DELETE", "daily", "", old)).isEqualTo("{'dropped':true}");
    assertThat(expect(200, "DELETE", "daily", "", old)).isEqualTo("{'dropped':false}");
    expect(201, "PUT", "daily", WEB);
    expect(200, "POST", "daily/rows/r", SET);

    assertThat(expect(200, "DELETE", "daily", "", old)).isEqualTo("{'dropped':false}");
    expect(400, "DELETE", "daily", "", "Flotilla-Incarnation", "first");
    expect(400, "DELETE", "daily", "", "Flotilla-Revision", "1");
    expect(400, "DELETE", "daily/rows/r", "", old);
    expect(200, "GET", "daily/rows/r", "");
  }

  @Test
  void aLateChangeLeavesTheNewRules() {
    String[] absent = {"Flotilla-Revision", "0"};
    String[] first = {"Flotilla-Revision", numberIn(expect(201, "PUT", "rules", WEB, absent), "revision")};
    String fewer = "{'families':{'page':{'versions':1}}}";
    assertThat(expect(200, "PUT", "rules", fewer, first)).isEqualTo(expect(200, "PUT", "rules", fewer, first));
    String newer = expect(200, "PUT", "rules", "{'families':{'page':{'versions':9}}}");

    expect(412, "PUT", "rules", fewer, first);
    expect(412, "PUT", "rules", WEB, absent);
    expect(412, "PUT", "never", WEB, first);
    assertThat(expect(200, "GET", "rules", "")).isEqualTo(newer);
  }

  private static String numberIn(String table, String field) {
    return Json.parse(table.replace('\'', '"').getBytes(StandardCharsets.UTF_8)).path(field).asString();
  }

  @Test
  void theLongestAgeMayBeGivenInMilliseconds() {
    assertThat(expect(201, "PUT", "old", "{'families':{'a':{'maxAge':'3153600000000ms'}}}")).contains("'36500d'");
    expect(400, "PUT", "old", "{'families':{'a':{'maxAge':'9999999999999d'}}}");
  }

  @Test
  void aMutationChoosesItsBranchAndReportsEachStep() {
    String checked = "{'if':[{'column':'page:state','absent':true}],'then':[{'op':'set','column':'page:state',"
        + "'value':'bmV3','timestamp':5},{'op':'delete','family':'stats'}]";

    assertThat(expect(200, "POST", "web/rows/m", checked + "}"))
        .isEqualTo("{'branch':'then','results':[{'timestamp':5},{'deleted':false}]}");
    assertThat(expect(412, "POST", "web/rows/m", checked + "}")).contains("'failedCheck':0");
    assertThat(expect(200, "POST", "web/rows/m", checked + ",'else':[{'op':'increment','column':'stats:n','by':8}]}"))
        .matches("\\{'branch':'else','results':\\[\\{'timestamp':\\d{16},'number':8}]}");
    assertThat(expect(200, "DELETE", "web/rows/m", "")).isEqualTo("{'deleted':true}");
    assertThat(expect(200, "DELETE", "web/rows/m", "")).isEqualTo("{'deleted':false}");
    expect(404, "GET", "web/rows/m", "");
  }

  @Test
  void aRepeatedMutationIsAppliedOnce() {
    String body = "{\"ops\":[{\"op\":\"increment\",\"column\":\"stats:n\"}]}";
    List<String> answers = IntStream.of(0, 0, 1).mapToObj(sequence -> server.send("POST", "/v1/tables/web/rows/once", body,
        "Content-Type", "application/json", "Flotilla-Session", SESSION, "Flotilla-Sequence", "" + sequence).body()).toList();

    assertThat(answers.get(0)).contains("\"number\":1").isEqualTo(answers.get(1));
    assertThat(answers.get(2)).contains("\"number\":2");
  }

  @Test
  void filtersSelectRowsColumnsAndVersions() {
    for (int timestamp = 1; timestamp <= 4; timestamp++) {
      expect(200, "POST", "web/rows/f/1", SET.replace("}]}", ",'timestamp':" + timestamp + "}]}"));
    }
    expect(200, "POST", "web/rows/f%2F2", "{'then':[{'op':'set','column':'page:b','value':'eQ==','timestamp':9}]}");

    assertThat(expect(200, "GET", "web/rows/f%2F1", ""))
        .isEqualTo("{'row':'f/1','cells':[{'column':'page:a','timestamp':4,'value':'eA=='}],'cursor':null}");
    assertThat(found("timestamp", "web/rows/f/1?versions=9")).containsExactly("4", "3", "2");
    assertThat(found("timestamp", "web/rows/f/1?versions=9&from=3&to=4&consistency=stale")).containsExactly("3");
    assertThat(found("row", "web/rows?prefix=f/&limit=1")).containsExactly("f/1", "f/2");
    assertThat(found("row", "web/rows?start=f/1&end=f/2")).containsExactly("f/1");
    assertThat(found("row", "web/rows?prefix=f/&columns=page:b*,stats:*")).containsExactly("f/2");
    assertThat(found("row", "web/rows?prefix=f/&where=page:a&equals=x")).containsExactly("f/1");
    assertThat(found("column", "web/rows/wide?versions=2")).hasSize(11_000).doesNotHaveDuplicates();
  }

  @Test
  void aSweepDropsTheGarbageOfRowsThatExceedOneMutation() {
    expect(201, "PUT", "swept", "{'families':{'page':{'versions':2}}}");
    for (int round = 0; round < 2; round++) {
      expect(200, "POST", "swept/rows/r", sets(0, 1_000, i -> "page:" + i));
      for (String column : List.of("page:x", "page:y", "page:z")) {
        expect(200, "POST", "swept/rows/r", large(column, 400_000));
      }
    }
    expect(200, "PUT", "swept", "{'families':{'page':{'versions':1}}}");

    assertThat(expect(200, "POST", "swept/sweep", "")).isEqualTo("{'swept':true}");
    expect(200, "PUT", "swept", "{'families':{'page':{'versions':2}}}");
    assertThat(found("column", "swept/rows/r?versions=2")).hasSize(1_003).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      400 | PUT    | Web              | WEB                                      | table: the name of a table must be 1 to 64
      400 | PUT    | NAME65           | WEB                                      | table: the name of a table must be 1 to 64
      400 | PUT    | new              | {'families':{'a b':{}}}                  | /families/a b: the name of a family
      400 | PUT    | new              | {'families':{'':{}}}                     | /families/: the name of a family
      400 | PUT    | new              | {'families':{}}                          | /families: a table must have 1 to 100
      400 | PUT    | new              | FAMILIES101                              | 1 to 100 families, not 101
      400 | PUT    | new              | {'families':{'a':{'versions':1001}}}     | /families/a/versions: must be a whole
      400 | PUT    | new              | {'families':{'a':{'maxAge':'0s'}}}       | /families/a/maxAge: must be from 1s
      400 | POST   | web/rows/bad     | SET_THEN{'op':'delete','family':'no'}]}  | /then/1: the table 'web' has no family 'no'
      400 | POST   | web/rows/bad     | {'if':[{'column':'no:a','absent':true}],'then':[]} | /if/0: the table 'web' has no
      400 | GET    | web/rows?columns=no:*        |                              | columns: the table 'web' has no family
      400 | GET    | web/rows?columns=page        |                              | columns: a column must be FAMILY:QUALIFIER
      400 | GET    | web/rows?where=page:a        |                              | equals: missing
      400 | GET    | web/rows?cursor=abc          |                              | cursor must come from an earlier page
      400 | GET    | web/rows?prefix=%01          |                              | prefix: a row must not contain
      400 | GET    | web/rows?from=2&to=1         |                              | from = 2: must be at most to = 1
      400 | GET    | web/rows?to=9007199254740993 |                              | to: must be a whole number from 0
      400 | POST   | web/rows/        | SET_THEN{'op':'delete'}]}                | row: a row must not be empty
      400 | POST   | web/rows/BYTES1025 | SET_THEN{'op':'delete'}]}              | row: a row must have at most 1024 bytes
      400 | POST   | web/rows/a%00    | SET_THEN{'op':'delete'}]}                | row: a row must not contain U+0000
      400 | DELETE | web/rows/a%01    |                                          | row: a row must not contain U+0000
      400 | POST   | web/rows/bad     | SET_THEN{'op':'delete','column':'page:BYTES1025'}]} | /then/1/column: a qualifier must
      400 | POST   | web/rows/bad     | SET_THEN{'op':'delete','to':5}]}         | /then/1/to: unknown field
      400 | POST   | web/rows/bad     | STEPS1001                                | /then: a mutation must have 1 to 1000
      400 | POST   | web/rows/bad     | {'then':[]}                              | /then: a mutation must have 1 to 1000
      400 | POST   | web/rows/bad     | SET_THEN{'op':'set','column':'page:a','value':'','timestamp':-1}]} | /then/1/timestamp
      400 | POST   | web/rows/bad     | SET_THEN{'op':'delete','column':'page:a','to':9007199254740993}]}  | /then/1/to
      400 | POST   | web/rows/bad     | SET_THEN{'op':'set','column':'stats:a','value':'','timestamp':1767225600000}]} | microseconds
      404 | GET    | none             |                                          | there is no table 'none'
      404 | DELETE | taken            |                                          | there is no table 'taken'
      404 | POST   | none/sweep       |                                          | there is no table 'none'
      404 | GET    | none/rows        |                                          | there is no table 'none'
      404 | POST   | none/rows/r      | SET_THEN{'op':'delete'}]}                | there is no table 'none'
      404 | POST   | going/rows/r     | SET_THEN{'op':'delete'}]}                | is being dropped
      404 | GET    | going/rows/r     |                                          | is being dropped
      404 | POST   | going/sweep      |                                          | is being dropped
      404 | PUT    | going            | WEB                                      | is being dropped
      409 | PUT    | web              | FAMILIES99                               | would have 101 families
      409 | PUT    | taken            | WEB                                      | tables/taken/, which has other keys
      409 | POST   | web/rows/bad     | SET_THEN{'op':'increment','column':'page:text'}]} | 'page:text' must have a whole
      409 | POST   | web/rows/bad     | SET_THEN{'op':'increment','column':'stats:max'}]} | would exceed 64 bits
      413 | POST   | web/rows/large   | LARGE                                    | but the limit is 1048576
      413 | DELETE | web/rows/wide    |                                          | 10001, but the limit is 10000
      413 | POST   | web/rows/long    | SET_THEN{'op':'delete','family':'page'}]} | but the limit is 1048576
      """)
  void badInputIsRefusedAndChangesNothing(int status, String method, String path, String body, String detail) {
    long revision = revision();

    assertThat(expect(status, method, expanded(path), body == null ? "" : expanded(body))).contains(detail, "not-applied");
    assertThat(revision()).isEqualTo(revision);
    assertThat(found("column", "web/rows/bad")).containsExactly("page:text", "stats:max");
  }

  private static String expanded(String text) {
    return switch (text) {
      case "WEB" -> WEB;
      case "NAME65" -> "n".repeat(65);
      case "LARGE" -> large("page:a");
      case "STEPS1001" -> sets(0, 1_001, i -> "page:" + i);
      case "FAMILIES99" -> families(99);
      case "FAMILIES101" -> families(101);
      default -> text.replace("BYTES1025", "b".repeat(1_025)).replace("SET_THEN", SET.replace("]}", ","));
    };
  }

  @Test
  void damagedRequestsAreRefusedOrApplied() {
    Random random = new Random(1);
    String mutation = "{'if':[{'column':'page:a','absent':false}],'then':[{'op':'increment','column':'stats:n','by':1}],"
        + "'else':[{'op':'delete','column':'page:a','from':1,'to':2},{'op':'set','column':'page:a','value':'eA=='}]}";
    String query = "start=a&columns=page:a,stats:*&versions=2&from=1&to=9&where=page:a&equals=x&end=b";
    for (int i = 0; i < 150; i++) {
      StringBuilder text = new StringBuilder(List.of(mutation, WEB, query).get(i % 3));
      String alphabet = i % 3 == 2 ? ":,-*&=09a" : "{}[]':,-*&=0 9aé";
      text.setCharAt(random.nextInt(text.length()), alphabet.charAt(random.nextInt(alphabet.length())));
      HttpResponse<String> answer = switch (i % 3) {
        case 0 -> send(server, "POST", "web/rows/random", text.toString());
        case 1 -> send(server, "PUT", "random" + i, text.toString());
        default -> send(server, "GET", "web/rows?" + text, "");
      };
      assertThat(answer.statusCode()).as("%s: %s", text, answer.body()).isIn(200, 201, 400);
    }
  }

  @Test
  void aFullStoreDeletesRowsAndDropsTables() {
    try (TestServer full = new TestServer("")) {
      send(full, "PUT", "web", WEB);
      send(full, "POST", "web/rows/a", SET);
      send(full, "POST", "web/rows/b", SET);
      full.group.fill();

      assertThat(send(full, "POST", "web/rows/c", SET).statusCode()).isEqualTo(503);
      assertThat(send(full, "DELETE", "web/rows/a", "").body()).isEqualTo("{\"deleted\":true}");
      assertThat(send(full, "DELETE", "web", "").statusCode()).isEqualTo(200);
      assertThat(keys(full, "tables/")).isEmpty();
    }
  }

  private static String families(int count) {
    return IntStream.range(0, count).mapToObj(i -> "'f" + i + "':{}").collect(Collectors.joining(",", "{'families':{", "}}"));
  }

  private static String sets(int first, int count, IntFunction<String> column) {
    return IntStream.range(first, first + count).mapToObj(i -> "{'op':'set','column':'" + column.apply(i) + "','value':''}")
        .collect(Collectors.joining(",", "{'then':[", "]}"));
  }

  private static String large(String column) {
    return large(column, 600_000);
  }

  private static String large(String column, int bytes) {
    return SET.replace("page:a", column).replace("eA==", Base64.getEncoder().encodeToString(new byte[bytes]));
  }

  /** The values of a field on all pages. */
  private static List<String> found(String field, String path) {
    List<String> values = new ArrayList<>();
    String cursor = "";
    while (cursor != null) {
      String page = expect(200, "GET", path + (path.contains("?") ? "&" : "?") + "cursor=" + cursor, "");
      JsonNode json = Json.parse(page.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
      values.addAll(json.findValuesAsString(field));
      cursor = json.get("cursor").stringValue();
    }
    return values;
  }

  private static long revision() {
    return scan(server, "none").revision();
  }

  private static List<KvReply.Item> keys(TestServer of, String prefix) {
    return scan(of, prefix).items();
  }

  private static KvReply.Scanned scan(TestServer of, String prefix) {
    return (KvReply.Scanned) of.groupClient.execute(new KvRequest.Scan(prefix.getBytes(StandardCharsets.UTF_8), Optional.empty(),
        Optional.empty(), 1, Optional.empty(), KvRequest.Consistency.LINEARIZABLE)).toCompletableFuture().join();
  }

  /** Returns the body with single quotes. */
  private static String expect(int status, String method, String path, String body, String... headers) {
    HttpResponse<String> answer = send(server, method, path, body, headers);
    assertThat(answer.statusCode()).as(answer::body).isEqualTo(status);
    return answer.body().replace('"', '\'');
  }

  private static HttpResponse<String> send(TestServer to, String method, String path, String body, String... headers) {
    return to.send(method, "/v1/tables/" + path, body.replace('\'', '"'),
        Stream.concat(Stream.of("Content-Type", "application/json"), Stream.of(headers)).toArray(String[]::new));
  }
}
