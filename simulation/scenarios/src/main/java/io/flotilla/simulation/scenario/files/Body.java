package io.flotilla.simulation.scenario.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.stream.Draft;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The content of an object in the model. */
record Body(byte[] bytes, String etag, int appends) {
  /** What the first append finds. */
  static final Body NONE = new Body(new byte[0], "");

  Body(byte[] bytes, String etag) {
    this(bytes, etag, 0);
  }

  static Body random(RandomGenerator random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return new Body(bytes, md5Of(bytes));
  }

  static Body ofParts(List<Body> parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    parts.forEach(part -> all.writeBytes(part.bytes));
    String etags = parts.stream().map(Body::etag).collect(Collectors.joining());
    return new Body(all.toByteArray(), md5Of(HexFormat.of().parseHex(etags)) + "-" + parts.size());
  }

  Body followedBy(Body record) {
    byte[] both = ByteBuffer.allocate(bytes.length + record.bytes.length).put(bytes).put(record.bytes).array();
    UUID hash = UUID.nameUUIDFromBytes((etag + record.etag).getBytes(StandardCharsets.UTF_8));
    return new Body(both, hash.toString().replace("-", "") + "-" + (appends + 1), appends + 1);
  }

  long sizeBytes() {
    return bytes.length;
  }

  private static String md5Of(byte[] bytes) {
    return HexFormat.of().formatHex(Draft.newMd5().digest(bytes));
  }

  /** Writes the bytes, and lets the function name them. */
  <R> R write(ObjectStore store, Function<Draft, R> naming) {
    try (Draft draft = store.draft(bytes.length)) {
      draft.write(bytes, 0, bytes.length);
      return naming.apply(draft);
    }
  }

  @Override
  public String toString() {
    return "%d bytes with the ETag %s".formatted(bytes.length, etag);
  }
}
