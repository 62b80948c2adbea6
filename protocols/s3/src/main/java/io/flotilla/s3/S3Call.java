package io.flotilla.s3;

import io.flotilla.s3.wire.S3Target;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls that the port knows. A change must fit one with all of its parameters. Otherwise {@code PUT ?tagging} would
 * overwrite the object. A read ignores most other parameters, as at AWS, because web pages have links such as {@code a.css?v=4},
 * and clients offer the extensions of other servers.
 */
enum S3Call {
  LIST_BUCKETS("GET /", "prefix max-buckets continuation-token bucket-region"),

  CREATE_BUCKET("PUT /bucket", ""),
  HEAD_BUCKET("HEAD /bucket", ""),
  DELETE_BUCKET("DELETE /bucket", ""),
  GET_BUCKET_LOCATION("GET /bucket?location", ""),
  GET_BUCKET_ACL("GET /bucket?acl", ""),
  PUT_BUCKET_ACL("PUT /bucket?acl", ""),
  PUT_BUCKET_VERSIONING("PUT /bucket?versioning", ""),
  GET_BUCKET_VERSIONING("GET /bucket?versioning", ""),
  PUT_OBJECT_LOCK_CONFIGURATION("PUT /bucket?object-lock", ""),
  GET_OBJECT_LOCK_CONFIGURATION("GET /bucket?object-lock", ""),
  PUT_BUCKET_TAGGING("PUT /bucket?tagging", ""),
  GET_BUCKET_TAGGING("GET /bucket?tagging", ""),
  DELETE_BUCKET_TAGGING("DELETE /bucket?tagging", ""),
  PUT_BUCKET_POLICY("PUT /bucket?policy", ""),
  GET_BUCKET_POLICY("GET /bucket?policy", ""),
  DELETE_BUCKET_POLICY("DELETE /bucket?policy", ""),
  GET_BUCKET_POLICY_STATUS("GET /bucket?policyStatus", ""),
  PUT_BUCKET_CORS("PUT /bucket?cors", ""),
  GET_BUCKET_CORS("GET /bucket?cors", ""),
  DELETE_BUCKET_CORS("DELETE /bucket?cors", ""),
  PUT_BUCKET_LIFECYCLE("PUT /bucket?lifecycle", ""),
  GET_BUCKET_LIFECYCLE("GET /bucket?lifecycle", ""),
  DELETE_BUCKET_LIFECYCLE("DELETE /bucket?lifecycle", ""),
  GET_BUCKET_REQUEST_PAYMENT("GET /bucket?requestPayment", ""),
  GET_BUCKET_ACCELERATE_CONFIGURATION("GET /bucket?accelerate", ""),
  GET_BUCKET_LOGGING("GET /bucket?logging", ""),
  GET_BUCKET_NOTIFICATION_CONFIGURATION("GET /bucket?notification", ""),
  GET_BUCKET_ENCRYPTION("GET /bucket?encryption", ""),
  DELETE_BUCKET_ENCRYPTION("DELETE /bucket?encryption", ""),
  GET_BUCKET_OWNERSHIP_CONTROLS("GET /bucket?ownershipControls", ""),
  DELETE_BUCKET_OWNERSHIP_CONTROLS("DELETE /bucket?ownershipControls", ""),
  GET_BUCKET_REPLICATION("GET /bucket?replication", ""),
  DELETE_BUCKET_REPLICATION("DELETE /bucket?replication", ""),
  GET_BUCKET_WEBSITE("GET /bucket?website", ""),
  DELETE_BUCKET_WEBSITE("DELETE /bucket?website", ""),
  GET_PUBLIC_ACCESS_BLOCK("GET /bucket?publicAccessBlock", ""),
  DELETE_PUBLIC_ACCESS_BLOCK("DELETE /bucket?publicAccessBlock", ""),
  LIST_OBJECTS("GET /bucket", "prefix delimiter encoding-type max-keys marker"),
  LIST_OBJECTS_V2("GET /bucket?list-type", "prefix delimiter encoding-type max-keys start-after continuation-token fetch-owner"),
  LIST_OBJECT_VERSIONS("GET /bucket?versions", "prefix delimiter encoding-type max-keys key-marker version-id-marker"),
  LIST_MULTIPART_UPLOADS("GET /bucket?uploads", "prefix delimiter encoding-type max-uploads key-marker upload-id-marker"),
  POST_OBJECT("POST /bucket", ""),
  PREFLIGHT("OPTIONS", ""),
  DELETE_OBJECTS("POST /bucket?delete", ""),

  GET_OBJECT("GET /bucket/key", S3Call.READ_OPTIONS),
  HEAD_OBJECT("HEAD /bucket/key", S3Call.READ_OPTIONS),
  PUT_OBJECT("PUT /bucket/key", "Content-Type Cache-Control Content-MD5"),
  COPY_OBJECT("PUT /bucket/key from source", ""),
  DELETE_OBJECT("DELETE /bucket/key", "versionId"),
  GET_OBJECT_ACL("GET /bucket/key?acl", "versionId"),
  PUT_OBJECT_ACL("PUT /bucket/key?acl", "versionId"),
  GET_OBJECT_ATTRIBUTES("GET /bucket/key?attributes", "versionId"),
  PUT_OBJECT_TAGGING("PUT /bucket/key?tagging", "versionId"),
  GET_OBJECT_TAGGING("GET /bucket/key?tagging", "versionId"),
  DELETE_OBJECT_TAGGING("DELETE /bucket/key?tagging", "versionId"),
  PUT_OBJECT_RETENTION("PUT /bucket/key?retention", "versionId"),
  GET_OBJECT_RETENTION("GET /bucket/key?retention", "versionId"),
  PUT_OBJECT_LEGAL_HOLD("PUT /bucket/key?legal-hold", "versionId"),
  GET_OBJECT_LEGAL_HOLD("GET /bucket/key?legal-hold", "versionId"),

  APPEND_OBJECT("PUT /bucket/key?append", ""),
  RENAME_OBJECT("PUT /bucket/key?renameObject", ""),
  SNAPSHOT_FOLDER("PUT /bucket/key from source?snapshot", ""),
  GET_EXTENSIONS("GET /bucket?extensions", ""),

  CREATE_MULTIPART_UPLOAD("POST /bucket/key?uploads", "Content-Type Cache-Control"),
  UPLOAD_PART("PUT /bucket/key?uploadId", "partNumber Content-Type Content-MD5"),
  UPLOAD_PART_COPY("PUT /bucket/key from source?uploadId", "partNumber"),
  LIST_PARTS("GET /bucket/key?uploadId", "max-parts part-number-marker"),
  COMPLETE_MULTIPART_UPLOAD("POST /bucket/key?uploadId", ""),
  ABORT_MULTIPART_UPLOAD("DELETE /bucket/key?uploadId", "");

  private static final String READ_OPTIONS = "versionId partNumber response-content-type response-content-encoding "
      + "response-content-language response-content-disposition response-cache-control response-expires";
  private static final Map<String, List<S3Call>> BY_SHAPE = Arrays.stream(values()).collect(Collectors.groupingBy(call -> call.shape));
  /** The parameters that select those calls of AWS that the port lacks. */
  private static final String OTHER_SELECTORS = "abac analytics annotation intelligent-tiering inventory metadataConfiguration "
      + "metadataInventoryTable metadataJournalTable metadataTable metrics restore select select-type session torrent";
  private static final Set<String> SELECTORS =
      Stream.concat(Stream.of(OTHER_SELECTORS.split(" ", -1)), Arrays.stream(values()).map(call -> call.selector))
          .collect(Collectors.toUnmodifiableSet());
  private static final Set<String> ALL_OPTIONS =
      Arrays.stream(values()).flatMap(call -> call.options.stream()).collect(Collectors.toUnmodifiableSet());
  /**
   * No read ignores a value of these. A listing that ignored its marker would repeat its first page forever. The last two select
   * calls of MinIO.
   */
  private static final Set<String> DECISIVE_OPTIONS = Set.of("versionId", "marker", "start-after", "continuation-token", "key-marker",
      "version-id-marker", "upload-id-marker", "part-number-marker", "events", "replication-metrics");

  private final String shape;
  /** The parameter that selects the call; empty if it has none. */
  private final String selector;
  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
  private final Set<String> options;
  private final String title;

  S3Call(String pattern, String options) {
    int mark = pattern.indexOf('?');
    shape = mark < 0 ? pattern : pattern.substring(0, mark);
    selector = mark < 0 ? "" : pattern.substring(mark + 1);
    this.options = Set.of(options.split(" ", -1));
    title = Arrays.stream(name().split("_", -1)).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }

  static Optional<S3Call> of(String method, S3Target target, boolean hasSource) {
    if (method.equals(PREFLIGHT.shape)) {
      return Optional.of(PREFLIGHT);
    }
    String path = target.bucket().isEmpty() ? " /" : target.key().isEmpty() ? " /bucket" : " /bucket/key";
    for (S3Call call : BY_SHAPE.getOrDefault(method + path + (hasSource && method.equals("PUT") ? " from source" : ""), List.of())) {
      if (call.takes(target.query())) {
        return Optional.of(call);
      }
    }
    return Optional.empty();
  }

  /** Whether a policy can allow the call without a signature. */
  boolean mayBePublic() {
    return switch (this) {
      case GET_OBJECT, HEAD_OBJECT, LIST_OBJECTS, LIST_OBJECTS_V2, HEAD_BUCKET, GET_BUCKET_LOCATION -> true;
      default -> false;
    };
  }

  boolean isRead() {
    return shape.startsWith("GET ") || shape.startsWith("HEAD ");
  }

  /** An offset turns a PUT into an append. */
  S3Call refinedBy(S3Headers headers) {
    return this == PUT_OBJECT && headers.get(AppendCall.OFFSET).isPresent() ? APPEND_OBJECT : this;
  }

  private boolean takes(Map<String, String> query) {
    for (String name : query.keySet()) {
      if (!name.equals(selector) && !options.contains(name) && !selectsNothing(name) && !ignores(name, query.get(name))) {
        return false;
      }
    }
    return selector.isEmpty() || query.containsKey(selector);
  }

  /** A client that asks for a torrent must not get the object, nor one that asks for a header that it cannot have. */
  private boolean ignores(String parameter, String value) {
    if (!isRead() || SELECTORS.contains(parameter)) {
      return false;
    }
    if (this == GET_OBJECT || this == HEAD_OBJECT) {
      return !parameter.startsWith("response-");
    }
    if (value.isEmpty()) { // An unknown name without a value probably selects another call.
      return !selector.isEmpty() || ALL_OPTIONS.contains(parameter);
    }
    return !DECISIVE_OPTIONS.contains(parameter);
  }

  /** Such as {@code x-id}, which is only for logs. Those that begin with {@code x-amz-} count as headers. */
  static boolean selectsNothing(String parameter) {
    return parameter.startsWith("x-") || parameter.startsWith("X-");
  }

  /** The name in AWS's reference, such as {@code PutObject}. */
  String title() {
    return title;
  }
}
