package io.flotilla.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.text.PercentEncoding;
import io.flotilla.zookeeper.tree.Attachment;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Opcode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The routes that show ZooKeeper's tree. Tests that count or disturb the whole tree have their own server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BrowseRoutesTest {
  private static final List<ACL> OPEN = List.of(new ACL(Acl.ALL, new Id("world", "anyone")));
  private static final int PERSISTENT = 0;
  private static final int EPHEMERAL = 1;
  private static final int CONTAINER = 4;
  private static final int WITH_TTL = 5;

  @AutoClose
  private final TestServer server = new TestServer("");
  private final Attachment session = server.tree.open(30_000);

  @Test
  void theConnectionStringHasTheNodesThatReportAPort() {
    JsonNode ports = get(server, "ports");

    assertThat(ports.get("connectionString").asString()).isEqualTo("10.0.0.1:2181,[fd00::4]:2182");
    assertThat(ports.at("/nodes/1")).isEqualTo(json("{'id':'n2','answered':false,'address':null}"));
  }

  @Test
  void aZnodeShowsItsStatAndItsAclWithoutHashes() {
    try (TestServer own = new TestServer("")) {
      Attachment writer = own.tree.open(4_000);
      own.tree.write(writer, Opcode.CREATE, new CreateRequest("/a", new byte[1], OPEN, PERSISTENT));
      own.tree.write(writer, Opcode.CREATE, new CreateRequest("/a/b", null, OPEN, EPHEMERAL));
      for (int i = 0; i < 8; i++) {
        own.tree.write(writer, Opcode.SET_DATA, new SetDataRequest("/a", new byte[5], -1));
      }
      own.tree.write(writer, Opcode.SET_ACL, new SetACLRequest("/a", List.of(
          new ACL(Acl.READ | Acl.CREATE, new Id("digest", "bob:c2VjcmV0")), new ACL(0, new Id("ip", "10.0.0.0/8"))), -1));
      own.tree.write(writer, Opcode.CREATE, new CreateRequest("/a/c", null, OPEN, PERSISTENT));
      own.tree.write(writer, Opcode.DELETE, new DeleteRequest("/a/c", -1));

      assertThat(get(own, "znode?path=/a")).isEqualTo(json("""
          {'path':'/a','kind':'persistent','ttlMillis':null,'hasData':true,
           'stat':{'czxid':'0x1','mzxid':'0xa','pzxid':'0xd','ctime':%1$d,'mtime':%1$d,'version':8,'cversion':3,'aversion':1,
             'ephemeralOwner':'0x0','dataLength':5,'numChildren':1},
           'acl':[{'scheme':'digest','id':'bob:x','permissions':'cr'},{'scheme':'ip','id':'10.0.0.0/8','permissions':''}],
           'aclEntries':2}""".formatted(LocalTree.WALL_MILLIS)));
      assertThat(get(own, "znode?path=/a/b").at("/stat/ephemeralOwner").asString()).isEqualTo(idOf(writer));
      assertThat(get(own, "summary").toString())
          .startsWith("{\"zxid\":\"0xd\",\"znodes\":6,\"ephemerals\":1,\"sessions\":1,");
    }
  }

  @Test
  void theOldestChildrenComeFirstByCreation() {
    List.of("/lock", "/lock/c", "/lock/d", "/lock/a", "/lock/b").forEach(path -> create(path, null, PERSISTENT));

    assertThat(get(server, "children?path=/lock&order=created&limit=3").findValuesAsString("name")).containsExactly("c", "d", "a");
  }

  @Test
  void childrenShowTheirKinds() {
    create("/kinds", null, PERSISTENT);
    create("/kinds/e", new byte[3], EPHEMERAL);
    server.tree.write(session, Opcode.CREATE_CONTAINER, new CreateRequest("/kinds/c", null, OPEN, CONTAINER));
    server.tree.write(session, Opcode.CREATE_TTL, new CreateTTLRequest("/kinds/t", null, OPEN, WITH_TTL, 90_000));
    create("/kinds/c/below", null, PERSISTENT);

    assertThat(get(server, "children?path=/kinds")).isEqualTo(json("""
        {'children':[{'name':'c','kind':'container','dataLength':0,'numChildren':1},
          {'name':'e','kind':'ephemeral','dataLength':3,'numChildren':0},
          {'name':'t','kind':'ttl','dataLength':0,'numChildren':0}],'next':null}"""));
    assertThat(get(server, "znode?path=/kinds/t").get("ttlMillis").asLong()).isEqualTo(90_000);
    assertThat(get(server, "children").findValuesAsString("name")).contains("kinds", "zookeeper").doesNotContain("c");
  }

  @Test
  void dataComesBackUnchangedAndNullDiffersFromEmpty() throws IOException {
    byte[] data = new byte[1 << 20];
    new Random(1).nextBytes(data);
    create("/binary", data, PERSISTENT);
    create("/null", null, PERSISTENT);
    create("/empty", new byte[0], PERSISTENT);
    URLConnection download = URI.create("http://127.0.0.1:%d/v1/zookeeper/data?path=/binary".formatted(server.port()))
        .toURL().openConnection();
    download.setRequestProperty("Authorization", "Bearer " + TestServer.LOCAL_TOKEN);

    try (InputStream body = download.getInputStream()) {
      assertThat(Arrays.mismatch(body.readAllBytes(), data)).isEqualTo(-1);
    }
    assertThat(download.getHeaderField("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(get(server, "znode?path=/binary").at("/stat/dataLength").asInt()).isEqualTo(data.length);
    assertThat(server.get("/v1/zookeeper/data?path=/null").body()).isEmpty();
    assertThat(get(server, "znode?path=/null").get("hasData").asBoolean()).isFalse();
    assertThat(get(server, "znode?path=/empty").get("hasData").asBoolean()).isTrue();
  }

  @Test
  void aLongAclIsCut() {
    List<ACL> acl = IntStream.range(0, 250).mapToObj(i -> new ACL(Acl.READ, new Id("ip", "10.0.0." + i))).toList();
    server.tree.write(session, Opcode.CREATE, new CreateRequest("/guarded", null, acl, PERSISTENT));
    JsonNode znode = get(server, "znode?path=/guarded");

    assertThat(znode.get("acl")).hasSize(100);
    assertThat(znode.get("aclEntries").asInt()).isEqualTo(250);
  }

  /** Many names begin with another one, and some are too long for a URL or for a shared page. */
  @Test
  void pagesListEachChildAndEachEphemeralZnodeOnce() {
    Random random = new Random(1);
    SortedSet<String> names = new TreeSet<>(List.of("big1" + "x".repeat(1_000_000), "big2" + "x".repeat(1_000_000)));
    while (names.size() < 300) {
      names.add(random.ints(1 + random.nextInt(5), 0, 7).map("a +&ä€\uF900"::charAt)
          .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString());
    }
    Attachment owner = server.tree.open(4_000);
    create("/many", null, PERSISTENT);
    names.forEach(name -> server.tree.write(owner, Opcode.CREATE, new CreateRequest("/many/" + name, null, OPEN, EPHEMERAL)));

    List<JsonNode> children = pages(server, "children?path=/many&limit=7");
    assertThat(children).allMatch(page -> page.get("children").size() <= 7 && page.toString().length() < 1 << 20);
    assertThat(children.stream().flatMap(page -> page.findValuesAsString("name").stream())).containsExactlyElementsOf(names);
    assertThat(pages(server, "sessions/%s?limit=50".formatted(idOf(owner))).stream()
        .flatMap(page -> page.get("paths").valueStream()).map(JsonNode::asString))
        .containsExactlyElementsOf(names.stream().map(name -> "/many/" + name).toList());
  }

  @Test
  void tenThousandSessionsAreListedInPages() {
    try (TestServer own = new TestServer("")) {
      List<Attachment> sessions = Stream.generate(() -> own.tree.open(6_000)).limit(10_000).toList();
      for (String path : List.of("/b", "/a")) {
        own.tree.write(sessions.get(25), Opcode.CREATE, new CreateRequest(path, null, OPEN, EPHEMERAL));
      }

      assertThat(pages(own, "sessions?limit=1000").stream().flatMap(page -> page.findValuesAsString("id").stream()).toList())
          .isEqualTo(sessions.stream().map(BrowseRoutesTest::idOf).toList());
      assertThat(get(own, "sessions").get("sessions")).hasSize(100);
      assertThat(get(own, "sessions?start=0x1A&limit=1")).isEqualTo(
          json("{'sessions':[{'id':'0x1a','timeoutMillis':6000,'ephemerals':2,'firstEphemeral':'/a',"
              + "'address':'10.0.0.9:4711','node':'n4'}],'next':'0x1b'}"));
      assertThat(get(own, "sessions/0x1a")).isEqualTo(
          json("{'id':'0x1a','timeoutMillis':6000,'ephemerals':2,'paths':['/a','/b'],'next':null,"
              + "'address':'10.0.0.9:4711','node':'n4'}"));
      assertThat(get(own, "sessions/0x1b").get("address").isNull()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      znode?path=/absent           | 404 | znode '/absent' does not exist
      data?path=/absent            | 404 | znode '/absent' does not exist
      children?path=/absent        | 404 | znode '/absent' does not exist
      sessions/0xffffffffffffffff  | 404 | session 0xffffffffffffffff does not exist
      znode?path=a                 | 400 | query parameter path: must be a valid path
      znode?path=                  | 400 | query parameter path: must be a valid path
      data?path=/zookeeper/        | 400 | query parameter path: must be a valid path
      children?path=/a%00b         | 400 | query parameter path: must be a valid path
      children?order=age           | 400 | query parameter order: must be name or created, not 'age'
      children?order=created&start=a | 400 | query parameter start: not allowed
      children?limit=1001          | 400 | query parameter limit
      sessions?limit=0             | 400 | query parameter limit
      sessions?start=26            | 400 | query parameter start: must be 0x and
      sessions/0x10000000000000000 | 400 | session: must be 0x and at most 16
      summary?path=/               | 400 | unknown parameter 'path'
      """)
  void aRefusalSaysWhy(String target, int status, String detail) {
    assertRefused(server, target, status, detail);
  }

  @Test
  void aMissingTreeDiffersFromOneThatDoesNotAnswer() {
    try (TestServer own = new TestServer("")) {
      own.tree.hasLeader = false;
      assertRefused(own, "summary", 503, "the group zk_1 has not responded");
      own.tree.knowGroups("meta");
      assertRefused(own, "summary", 404, "flotilla.zookeeper.port");
      assertThat(get(own, "ports").get("nodes")).hasSize(4);
      own.tree.knowGroups();
      assertRefused(own, "summary", 503, "has not received the list of groups");
      assertRefused(own, "ports", 503, "has not received the list of groups");
    }
  }

  private void create(String path, byte[] data, int flags) {
    server.tree.write(session, Opcode.CREATE, new CreateRequest(path, data, OPEN, flags));
  }

  private static void assertRefused(TestServer from, String target, int status, String detail) {
    HttpResponse<String> answer = from.get("/v1/zookeeper/" + target);
    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(detail);
  }

  private static List<JsonNode> pages(TestServer from, String target) {
    List<JsonNode> pages = new ArrayList<>(List.of(get(from, target)));
    while (pages.getLast().hasNonNull("next")) {
      pages.add(get(from, target + "&start=" + PercentEncoding.encode(pages.getLast().get("next").asString())));
    }
    return pages;
  }

  private static JsonNode get(TestServer from, String target) {
    HttpResponse<String> answer = from.get("/v1/zookeeper/" + target);
    assertThat(answer.statusCode()).as(target).isEqualTo(200);
    return Json.parse(answer.body().getBytes(UTF_8));
  }

  private static JsonNode json(String text) {
    return Json.parse(text.replace('\'', '"').getBytes(UTF_8));
  }

  private static String idOf(Attachment attachment) {
    return "0x" + Long.toHexString(attachment.sessionId());
  }
}
