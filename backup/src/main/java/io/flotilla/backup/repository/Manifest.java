package io.flotilla.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.Fields;
import io.flotilla.cluster.backup.PartialBackup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The file that makes a backup exist: a line of JSON, and a line with its SHA-256.
 *
 * @param contents what the backup has, for people
 * @param summary the same for programs
 * @param writtenBytes what the backup has added to the repository
 * @param packs the sizes of the packs that it needs, by their names
 */
public record Manifest(String id, String contents, JsonNode summary, long writtenBytes, String dataSha256,
    String indexSha256, SortedMap<String, Long> packs) {
  static final String FOLDER = "backups/";
  /** This lists the packs of about 40 TiB. A larger file counts as damaged, and is not read into the heap. */
  static final int MAX_BYTES = 32 << 20;
  static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern FILE = Pattern.compile(FOLDER + "([0-9]{8}T[0-9]{9}Z)\\.(json|gz|index)");
  private static final int END_BYTES = 2 * Sha256.BYTES + 1;

  /** Ids sort by time. A cluster makes one backup at a time, so they are unique. */
  public static String idAt(Instant time) {
    return TIME.format(time);
  }

  public static Instant timeOf(String id) {
    return TIME.parse(id, Instant::from);
  }

  /** The age of such a backup is unknown, so it must take no other's place. */
  static boolean isFromFuture(String id, Instant now) {
    return id.compareTo(idAt(now.plus(BackupHeader.MAX_LEAD))) > 0;
  }

  /** Whether this is the name of any of a backup's three files. */
  static boolean isOfBackup(String name) {
    return FILE.matcher(name).matches();
  }

  static String idOf(String name) {
    return name.substring(FOLDER.length(), name.lastIndexOf('.'));
  }

  public static String nameOf(String id) {
    return FOLDER + id + ".json";
  }

  public String dataName() {
    return FOLDER + id + ".gz";
  }

  String indexName() {
    return FOLDER + id + ".index";
  }

  public Map<Pack, Long> packSizes() {
    return packs.entrySet().stream()
        .collect(Collectors.toMap(pack -> Pack.parse(pack.getKey()).orElseThrow(), Map.Entry::getValue));
  }

  /** The names of its three own files, and of its packs. */
  List<String> files() {
    return Stream.concat(Stream.of(nameOf(id), dataName(), indexName()), packs.keySet().stream()).toList();
  }

  /** The parts that it has in addition to the keys and the names. */
  List<String> parts() {
    return Stream.concat(Stream.of("tree", "etcd").filter(summary::has), namesAt("parts").stream()).toList();
  }

  /** The parts that the cluster had, and the backup has left out. */
  public List<String> lacks() {
    return namesAt("lacks");
  }

  /** Whether the backup is complete. The name of a getter would make it a field of the file. */
  public boolean hasAllData() {
    return PartialBackup.savesAllData(lacks());
  }

  private List<String> namesAt(String field) {
    return summary.path(field).valueStream().map(JsonNode::asString).toList();
  }

  byte[] toBytes() {
    byte[] line = (JSON.writeValueAsString(this) + "\n").getBytes(UTF_8);
    return ByteBuffer.allocate(line.length + END_BYTES).put(line).put(endOf(line)).array();
  }

  static Manifest parse(String id, byte[] bytes) throws IOException {
    byte[] line = Arrays.copyOf(bytes, Math.max(0, bytes.length - END_BYTES));
    if (!Arrays.equals(endOf(line), Arrays.copyOfRange(bytes, line.length, bytes.length))) {
      throw new DamagedException(nameOf(id), false);
    }
    try {
      Manifest manifest = JSON.readValue(line, Manifest.class);
      if (!manifest.id.equals(id)) {
        throw new DamagedException(nameOf(id), false);
      }
      return manifest;
    } catch (JacksonException unknown) {
      throw new IOException("%s: %s".formatted(nameOf(id), Fields.reasonOf(unknown)), unknown);
    }
  }

  private static byte[] endOf(byte[] line) {
    return (HexFormat.of().formatHex(Sha256.of(ByteBuffer.wrap(line))) + "\n").getBytes(UTF_8);
  }
}
