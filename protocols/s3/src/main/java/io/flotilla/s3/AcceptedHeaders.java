package io.flotilla.s3;

import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The headers that each call obeys. Any other header that asks for something is refused, except for the {@link IgnoredHeaders}.
 * Otherwise a client would believe that its object is encrypted, or would rely on a condition that has no effect.
 */
final class AcceptedHeaders {
  static final String STORAGE_CLASS = "x-amz-storage-class";
  static final String ALGORITHM = "x-amz-checksum-algorithm";
  static final String SDK_ALGORITHM = "x-amz-sdk-checksum-algorithm";

  static final String OBJECT_LOCK = "x-amz-bucket-object-lock-enabled";
  static final String BYPASS = "x-amz-bypass-governance-retention";
  private static final String TYPE = PartChecksums.TYPE;
  static final String MODE = "x-amz-checksum-mode";
  static final String REDIRECT = "x-amz-website-redirect-location";
  static final String OWNER = "x-amz-expected-bucket-owner";
  private static final String SOURCE_OWNER = "x-amz-source-expected-bucket-owner";

  /** The standard headers that ask for something. All others are about the transport, or describe the body. */
  static final Set<String> STANDARD =
      Set.of("if-match", "if-none-match", "if-modified-since", "if-unmodified-since", "range", "content-range");

  /**
   * Signature, framing, and what SDKs say about themselves. {@code x-amz-te} offers an encoding that a server need not use. Some
   * clients send the session token of their environment beside any key.
   */
  private static final String TRANSPORT = "x-amz-algorithm x-amz-credential x-amz-date x-amz-expires x-amz-signedheaders x-amz-signature "
      + "x-amz-content-sha256 x-amz-decoded-content-length x-amz-trailer x-amz-user-agent x-amz-api-version x-amz-te "
      + "x-amz-security-token";

  /** An object of the standard class has all that the cheaper ones promise. */
  private static final List<String> STORAGE_CLASSES = List.of(Elements.STORAGE_CLASS, "REDUCED_REDUNDANCY", "STANDARD_IA", "ONEZONE_IA",
      "INTELLIGENT_TIERING", "GLACIER", "GLACIER_IR", "DEEP_ARCHIVE", "OUTPOSTS", "SNOW", "EXPRESS_ONEZONE", "");

  private static final List<String> PRIVATE_ACLS = List.of("private", "bucket-owner-read", "bucket-owner-full-control", "");
  /**
   * With these values, a header asks for what is true anyway. So each call accepts it. Some calls also obey other
   * values.
   */
  private static final Map<String, List<String>> ALWAYS_TRUE = Map.ofEntries(
      Map.entry(OWNER, List.of(Elements.OWNER)),
      Map.entry(SOURCE_OWNER, List.of(Elements.OWNER)),
      Map.entry(STORAGE_CLASS, STORAGE_CLASSES),
      Map.entry(TraitHeaders.ACL, PRIVATE_ACLS),
      Map.entry(AclCalls.FULL_CONTROL, List.of("id=" + Elements.OWNER, "id=\"" + Elements.OWNER + "\"")),
      Map.entry(REDIRECT, List.of("")),
      Map.entry("x-amz-object-ownership", List.of("BucketOwnerEnforced", "BucketOwnerPreferred", "ObjectWriter")),
      Map.entry("x-amz-bucket-namespace", List.of("global")),
      Map.entry(OBJECT_LOCK, List.of("false")),
      Map.entry(BYPASS, List.of("true", "false")),
      Map.entry(TraitHeaders.TAGS, List.of("")),
      Map.entry(WriteCalls.TAG_DIRECTIVE, List.of("COPY", "REPLACE")),
      Map.entry(SettingCalls.TRANSITION_SIZE, List.of(SettingCalls.USUAL_TRANSITION_SIZE)),
      Map.entry("x-amz-confirm-remove-self-bucket-access", List.of("true", "false")),
      Map.entry("x-amz-object-annotation-directive", List.of("COPY", "EXCLUDE")));

  private static final List<String> ALGORITHMS = Arrays.stream(ChecksumKind.values()).map(ChecksumKind::name).toList();
  /** MinIO's client for Go sends the type as the mode. */
  private static final Map<String, List<String>> CHOICES = Map.of(ALGORITHM, ALGORITHMS, SDK_ALGORITHM, ALGORITHMS,
      TYPE, List.of("COMPOSITE", "FULL_OBJECT"), MODE, List.of("ENABLED", "COMPOSITE", "FULL_OBJECT"),
      TraitHeaders.MODE, List.of("GOVERNANCE", "COMPLIANCE"), TraitHeaders.LEGAL_HOLD, List.of("ON", "OFF"),
      TraitHeaders.ACL, Stream.concat(Stream.of(TraitHeaders.PUBLIC_READ), PRIVATE_ACLS.stream()).toList(),
      OBJECT_LOCK, List.of("true", "false"));

  private static final String UPLOAD_CHECKSUM = String.join(" ", ALGORITHM, TYPE, MODE);
  private static final String CHECKSUM = Arrays.stream(ChecksumKind.values()).map(ChecksumKind::header)
      .collect(Collectors.joining(" ", UPLOAD_CHECKSUM + " " + SDK_ALGORITHM + " ", ""));
  private static final String OF_WRITE = "if-match if-none-match";
  private static final String OF_READ = OF_WRITE + " if-modified-since if-unmodified-since";
  private static final String SOURCE = CopySource.HEADER + (" " + OF_READ).replace(" ", " " + CopySource.HEADER + "-");
  private static final String TRAITS =
      String.join(" ", TraitHeaders.ACL, TraitHeaders.TAGS, TraitHeaders.MODE, TraitHeaders.UNTIL, TraitHeaders.LEGAL_HOLD);
  private static final String STAMP = String.join(" ", Stamps.SESSION, Stamps.SEQUENCE, Stamps.TOKEN);

  private static final Map<S3Call, Set<String>> BY_CALL = Arrays.stream(S3Call.values()).collect(Collectors.toMap(Function.identity(),
      call -> Stream.concat(Stream.of(TRANSPORT), groupsOf(call).stream()).flatMap(group -> Stream.of(group.split(" ", -1)))
          .collect(Collectors.toSet())));

  private AcceptedHeaders() {}

  private static List<String> groupsOf(S3Call call) {
    return switch (call) {
      case GET_OBJECT, HEAD_OBJECT -> List.of(OF_READ, "range", MODE);
      case GET_OBJECT_ATTRIBUTES ->
          List.of(OF_READ, AttributesCall.WANTED, AttributesCall.MAX_PARTS, AttributesCall.MARKER);
      case PUT_OBJECT -> List.of(OF_WRITE, S3Headers.USER_PREFIX, CHECKSUM, TRAITS);
      case POST_OBJECT -> List.of(S3Headers.USER_PREFIX, CHECKSUM, TRAITS);
      case COPY_OBJECT -> List.of(OF_WRITE, S3Headers.USER_PREFIX, SOURCE, WriteCalls.DIRECTIVE, ALGORITHM, TRAITS);
      case DELETE_OBJECT -> List.of(OF_WRITE);
      case APPEND_OBJECT -> List.of(OF_WRITE, S3Headers.USER_PREFIX, CHECKSUM, STAMP, AppendCall.OFFSET);
      case RENAME_OBJECT -> List.of(OF_WRITE, STAMP, RenameCall.SOURCE, RenameCall.IF_MATCH, RenameCall.IF_NONE_MATCH);
      case SNAPSHOT_FOLDER -> List.of(STAMP, CopySource.HEADER);
      case CREATE_MULTIPART_UPLOAD -> List.of(S3Headers.USER_PREFIX, UPLOAD_CHECKSUM, SDK_ALGORITHM, TRAITS);
      case UPLOAD_PART_COPY -> List.of(SOURCE, CopySource.HEADER + "-range");
      case COMPLETE_MULTIPART_UPLOAD -> List.of(OF_WRITE, CHECKSUM, CompletionClaims.SIZE);
      case PUT_OBJECT_ACL -> List.of(CHECKSUM, TraitHeaders.ACL);
      case CREATE_BUCKET -> List.of(CHECKSUM, OBJECT_LOCK);
      case UPLOAD_PART, DELETE_OBJECTS, PUT_BUCKET_VERSIONING, PUT_OBJECT_LOCK_CONFIGURATION, PUT_BUCKET_TAGGING, PUT_BUCKET_POLICY,
          PUT_BUCKET_CORS, PUT_BUCKET_ACL, PUT_BUCKET_LIFECYCLE, PUT_OBJECT_TAGGING, PUT_OBJECT_RETENTION, PUT_OBJECT_LEGAL_HOLD ->
          List.of(CHECKSUM);
      default -> List.of();
    };
  }

  static void check(S3Call call, S3Headers headers) {
    check(call, BY_CALL.get(call), call.title(), headers);
  }

  /** What a form asks for must be in its fields, because only those are signed. */
  static void checkHeadOfForm(S3Headers headers) {
    check(S3Call.POST_OBJECT, BY_CALL.get(S3Call.PREFLIGHT), "a form, except as a field", headers);
  }

  private static void check(S3Call call, Set<String> obeyed, String title, S3Headers headers) {
    for (String name : headers.names()) {
      if (obeyed.contains(name.startsWith(S3Headers.USER_PREFIX) ? S3Headers.USER_PREFIX : name)) {
        if (CHOICES.containsKey(name)) {
          throwUnlessAmong(CHOICES.get(name), name, headers);
        }
      } else if (asksForSomething(name) && !IgnoredHeaders.isIgnored(call, name)) {
        if (!ALWAYS_TRUE.containsKey(name)) {
          throw MisplacedHeaders.refusalOf(name, title);
        }
        throwUnlessAmong(ALWAYS_TRUE.get(name), name, headers);
      }
    }
  }

  private static boolean asksForSomething(String name) {
    return name.startsWith("x-amz-") || name.startsWith("flotilla-") || STANDARD.contains(name);
  }

  private static void throwUnlessAmong(List<String> values, String name, S3Headers headers) {
    String value = headers.get(name).orElseThrow();
    if (values.stream().noneMatch(value::equalsIgnoreCase)) {
      throw refusalOf(name, value, values);
    }
  }

  private static S3Exception refusalOf(String name, String value, List<String> values) {
    String rule = values.stream().map(allowed -> allowed.isEmpty() ? "empty" : allowed).collect(Collectors.joining(" or "));
    return switch (name) {
      case OWNER, SOURCE_OWNER -> S3Error.ACCESS_DENIED.forValue(name, value, rule + ", the owner of all buckets");
      case STORAGE_CLASS -> S3Error.INVALID_STORAGE_CLASS.forValue(name, value, rule);
      case ALGORITHM, SDK_ALGORITHM, TYPE, MODE -> S3Error.INVALID_REQUEST.forValue(name, value, rule);
      case TraitHeaders.MODE, TraitHeaders.LEGAL_HOLD -> S3Error.INVALID_ARGUMENT.forValue(name, value, rule);
      // The value is not shown, because it may be a secret.
      default -> S3Error.NOT_IMPLEMENTED.because("The header %s asks for a feature that Flotilla does not have: it must be %s"
          .formatted(name, rule)).with("Header", name);
    };
  }
}
