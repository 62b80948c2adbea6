package io.flotilla.backup;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.Permissions;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** The lines of names and tokens in a backup. A token's line has only its hash, and comes after the line of its name. */
public final class AccessLines {
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

  private final SortedMap<String, Permissions> names = new TreeMap<>();
  private final SortedMap<String, AccessList.Token> tokens = new TreeMap<>();

  AccessLines() {}

  /** Returns UTF-8, with a line feed after each line. S3 keys are left out, because a backup must contain no secret. */
  public static byte[] write(AccessList access) {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    access.names().forEach((name, permissions) -> lines.writeBytes(lineOf(name, permissions)));
    access.withoutS3Keys().tokens().forEach((hash, token) -> lines.writeBytes(lineOf(hash, token)));
    return lines.toByteArray();
  }

  /** Reads plain lines of names and tokens. The list has the number 0. */
  public static AccessList read(byte[] text) throws BadFileException {
    AccessLines read = new AccessLines();
    for (Fields line : Lines.parseAll(text)) {
      read.add(line);
    }
    return read.list();
  }

  static boolean isOne(Fields line) {
    return line.has("name") && !line.has("key");
  }

  void add(Fields line) throws BadFileException {
    if (line.has("token")) {
      addToken(line);
    } else {
      addName(line);
    }
  }

  AccessList list() {
    return new AccessList(0, names, tokens);
  }

  private static byte[] lineOf(String name, Permissions permissions) {
    ObjectNode line = Fields.newObject().put("name", name);
    permissions.read().forEach(line.putArray("read")::add);
    permissions.write().forEach(line.putArray("write")::add);
    return Fields.lineOf(line.put("operate", permissions.operate()).put("jobs", permissions.jobs())
        .put("admin", permissions.admin()));
  }

  private static byte[] lineOf(String hash, AccessList.Token token) {
    ObjectNode line = Fields.newObject().put("token", token.id()).put("name", token.name()).put("hash", hash);
    token.expiresMillis().ifPresent(millis -> line.put("expires", Instant.ofEpochMilli(millis).toString()));
    return Fields.lineOf(line);
  }

  private void addName(Fields line) throws BadFileException {
    line.allowOnly("name", "read", "write", "operate", "jobs", "admin");
    String name = line.text("name");
    if (!AccessList.NAME.matcher(name).matches()) {
      throw line.wrong("name", "must be a letter or digit, followed by up to 63 letters, digits and . _ @ -");
    }
    Permissions permissions =
        new Permissions(line.texts("read"), line.texts("write"), line.flag("operate"), line.flag("jobs"), line.flag("admin"));
    if (names.put(name, permissions) != null) {
      throw line.wrong("name", "must appear only once");
    }
  }

  private void addToken(Fields line) throws BadFileException {
    line.allowOnly("token", "name", "hash", "expires");
    String name = line.text("name");
    String hash = line.text("hash");
    if (!names.containsKey(name)) {
      throw line.wrong("name", "must be a user from an earlier line");
    }
    if (!HASH.matcher(hash).matches()) {
      throw line.wrong("hash", "must be 64 hexadecimal digits");
    }
    Optional<Long> expiresMillis = line.has("expires") ? Optional.of(line.time("expires").toEpochMilli()) : Optional.empty();
    if (tokens.put(hash, new AccessList.Token(line.text("token"), name, expiresMillis)) != null) {
      throw line.wrong("hash", "must appear only once");
    }
  }
}
