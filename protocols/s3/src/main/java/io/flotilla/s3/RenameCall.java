package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.s3.wire.Etags;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.S3Target;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** AWS's RenameObject, which here also moves folders. The permission for a folder's name covers all keys in the folder. */
record RenameCall(ObjectStore store) {
  static final String SOURCE = "x-amz-rename-source";
  static final String IF_MATCH = SOURCE + "-if-match";
  static final String IF_NONE_MATCH = SOURCE + "-if-none-match";

  void rename(S3Request request, S3Reply reply) throws IOException {
    S3Headers headers = request.headers();
    ObjectName target = request.access().writableObject();
    ObjectName source = request.access().writableObject(keyOf(headers.get(SOURCE).orElse(""), target.bucket()));
    MisplacedHeaders.refuseContent(request, "a rename");
    if (source.isFolder()) {
      MisplacedHeaders.refuse(headers, "a folder, which has no ETag", IF_MATCH, IF_NONE_MATCH, "if-match");
    }
    refuseIfAmbiguous(headers.get(SOURCE).orElseThrow(), source);
    Condition ofSource = conditionOf(source, headers);
    try {
      request.changing(store).rename(source, ofSource, target, headers.condition(), Stamps.of(request));
    } catch (StoreException failure) {
      throw explained(failure, source, ofSource, headers);
    }
    reply.send(reply.head(S3Reply.OK));
  }

  /** A refusal does not say whether it is about the source or the target, so this looks at the source again. */
  private S3Exception explained(StoreException failure, ObjectName source, Condition ofSource, S3Headers headers) {
    S3Exception error = StoreErrors.of(failure);
    if (failure.refusal() == Refusal.NO_SUCH_KEY && !exists(source.bucket(), source.key())) {
      return error.with("Key", source.key());
    }
    boolean hasSourceFailed = failure.refusal() == Refusal.CONDITION_FAILED && ofSource instanceof Condition.IfMatch(var etags)
        && etagOf(source).filter(etags::contains).isEmpty();
    return hasSourceFailed ? error.with("Condition", headers.get(IF_MATCH).isPresent() ? IF_MATCH : IF_NONE_MATCH) : error;
  }

  /** SDKs send the user's text as it is, with or without the bucket. Its meaning never depends on which objects exist. */
  static String keyOf(String source, String bucket) {
    String key = withoutPrefix(bucket + "/", S3Target.decode(withoutPrefix("/", source)));
    if (key.isEmpty() || source.contains("?")) {
      throw S3Error.INVALID_ARGUMENT.forValue(SOURCE, source, "/" + bucket + "/key, percent-encoded");
    }
    return key;
  }

  /** In the bucket logs, a client may mean the key {@code logs/a}. Moving {@code a} instead could overwrite the target with it. */
  private void refuseIfAmbiguous(String header, ObjectName source) {
    String literal = source.bucket() + "/" + source.key();
    if (S3Target.decode(header).equals(literal) && exists(source.bucket(), literal)) {
      throw S3Error.INVALID_ARGUMENT.forValue(SOURCE, header, "/%s/key, because it is also a key by itself".formatted(source.bucket()));
    }
    // The user encodes this header, and many encoders write a space as a plus.
    if (header.contains("+") && exists(source.bucket(), source.key())
        && exists(source.bucket(), keyOf(header.replace("+", "%20"), source.bucket()))) {
      throw S3Error.INVALID_ARGUMENT.forValue(SOURCE, header, "written with %20 or %2B, because the key with a space exists too");
    }
  }

  private boolean exists(String bucket, String keyOrFolder) {
    return store.list(new Listing(bucket, keyOrFolder, "", "", 1)).objects().stream()
        .anyMatch(first -> keyOrFolder.endsWith("/") || first.key().equals(keyOrFolder));
  }

  private static String withoutPrefix(String prefix, String text) {
    return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
  }

  /** Leaves the refusal to the namespace, because a retry must succeed even though its source is gone. */
  private Condition conditionOf(ObjectName source, S3Headers headers) {
    List<String> unwanted = headers.get(IF_NONE_MATCH).map(Etags::listOf).orElse(List.of());
    if (unwanted.isEmpty()) {
      return headers.get(IF_MATCH).map(S3Headers::ifMatch).orElse(Condition.NONE);
    }
    MisplacedHeaders.refuse(headers, "a rename with " + IF_NONE_MATCH, IF_MATCH);
    return new Condition.IfMatch(etagOf(source).filter(etag -> !unwanted.contains(etag) && !unwanted.contains("*")).stream().toList());
  }

  private Optional<String> etagOf(ObjectName name) {
    return StoreErrors.unless(Refusal.NO_SUCH_KEY, () -> store.find(name).object().info().etag());
  }
}
