package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.cli.files.MockBucket.Upload;
import io.flotilla.cli.files.MockBucket.Version;
import io.flotilla.signer.RequestSigner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;

/** An S3 store on loopback with the habits of other vendors' stores. It has one bucket, and does not check signatures. */
public final class MockStore implements AutoCloseable {
  private static final String REGION = "eu-west-1";
  private static final String TOKEN = "Fw/o+".repeat(400);
  private static final int PAGE_ROWS = 7;

  public enum Habit {
    /** AWS, with a temporary key for a region other than us-east-1. */
    AWS_SESSION,
    /** AWS. The first attempt at each copy and completion gets an error inside a 200. */
    LATE_ERROR,
    /** The first attempt at a completion is applied, but its response breaks off. */
    LOST_COMPLETION,
    VERSIONS,
    /** AWS. Each version is locked for a day, and each PUT needs its MD5. */
    RETENTION,
    /** Deleting a missing object gives 404, and versions are listed in S3's form only on request. */
    GOOGLE,
    /** Parts must be equal, and versions cannot be listed. */
    R2,
    IGNORES_RANGE,
    /** It sends a range from the object's start, wherever the request's range begins. */
    WRONG_RANGE,
    /** The key may only list, read, write and delete objects. */
    FEW_PERMISSIONS
  }

  private record Request(String method, String key, Map<String, String> query, Headers headers, byte[] body) {
    String parameter(String name) {
      return query.getOrDefault(name, "");
    }

    String header(String name) {
      return Objects.requireNonNullElse(headers.getFirst(name), "");
    }
  }

  private record Response(int status, Map<String, String> headers, byte[] body) {
    Response(int status, String body) {
      this(status, Map.of(), body.getBytes(UTF_8));
    }
  }

  public final MockBucket bucket;
  private final Set<Habit> habits;
  private final Set<String> failedCalls = new HashSet<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);

  public MockStore(Habit... habits) throws IOException {
    this.habits = Set.of(habits);
    bucket = new MockBucket(has(Habit.VERSIONS) || has(Habit.RETENTION));
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** The variables that a user of this store sets. */
  public Map<String, String> environment() {
    return new HashMap<>(Map.of("AWS_ENDPOINT_URL", endpoint().toString(), "AWS_ACCESS_KEY_ID", "ID",
        "AWS_SECRET_ACCESS_KEY", "secret", "AWS_SESSION_TOKEN", TOKEN, "AWS_REGION", REGION));
  }

  private boolean has(Habit habit) {
    return habits.contains(habit);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Request request = requestOf(exchange);
      Response response;
      synchronized (bucket) {
        response = refusalOf(request).orElseGet(() -> request.key.isEmpty() ? onBucket(request) : onObject(request));
      }
      response.headers.forEach(exchange.getResponseHeaders()::add);
      exchange.getResponseHeaders().add("Connection", "close"); // Otherwise each response waits for a delayed ACK.
      exchange.sendResponseHeaders(response.status, response.body.length == 0 ? -1 : response.body.length);
      exchange.getResponseBody().write(response.body);
    }
  }

  private static Request requestOf(HttpExchange exchange) throws IOException {
    Map<String, String> query = Arrays.stream(Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "").split("&"))
        .filter(pair -> !pair.isEmpty()).map(pair -> pair.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
    return new Request(exchange.getRequestMethod(), keyOf(exchange.getRequestURI().getPath()), query,
        exchange.getRequestHeaders(), exchange.getRequestBody().readAllBytes());
  }

  private static String keyOf(String path) {
    return path.replaceFirst("/[^/]*/?", "");
  }

  private Optional<Response> refusalOf(Request request) {
    String authorization = request.header("authorization");
    boolean hasToken = request.header("x-amz-security-token").equals(TOKEN) && authorization.contains("x-amz-security-token");
    if (has(Habit.AWS_SESSION) && !hasToken) {
      return Optional.of(error(403, "InvalidAccessKeyId", "The key does not exist"));
    }
    if (has(Habit.AWS_SESSION) && !authorization.contains("/" + REGION + "/")) {
      return Optional.of(new Response(400, "<Error><Code>AuthorizationHeaderMalformed</Code><Region>" + REGION + "</Region></Error>"));
    }
    boolean isUpload = request.method.equals("PUT") && !request.key.isEmpty() && !request.headers.containsKey("x-amz-copy-source");
    boolean needsMd5 = has(Habit.RETENTION) && (isUpload || request.query.containsKey("versioning"));
    String md5 = HexFormat.of().formatHex(Base64.getDecoder().decode(request.header("content-md5")));
    if ((needsMd5 || !md5.isEmpty()) && !md5.equals(md5Of(request.body))) {
      return Optional.of(error(400, "InvalidRequest", "The request needs a correct Content-MD5"));
    }
    if (has(Habit.FEW_PERMISSIONS) && request.key.isEmpty() && !request.query.containsKey("list-type")) {
      return Optional.of(error(403, "AccessDenied", "Access Denied"));
    }
    return Optional.empty();
  }

  private Response onBucket(Request request) {
    if (request.method.equals("PUT")) {
      boolean isValid = !request.query.isEmpty() || new String(request.body, UTF_8).contains(REGION) == has(Habit.AWS_SESSION);
      return isValid ? new Response(200, "") : error(400, "IllegalLocationConstraintException", "Wrong location");
    }
    if (request.query.containsKey("uploads")) {
      return listUploads(request);
    }
    if (!request.query.containsKey("versions")) {
      return listObjects(request);
    }
    if (has(Habit.R2)) {
      return error(501, "NotImplemented", "ListObjectVersions not implemented");
    }
    boolean hasOwnForm = has(Habit.GOOGLE) && !request.header("x-amz-interop-list-objects-format").equals("enabled");
    return hasOwnForm ? listObjects(request) : listVersions(request);
  }

  private Response listObjects(Request request) {
    String prefix = request.parameter("prefix");
    List<String> names = bucket.keysOfVersions().stream().filter(key -> key.startsWith(prefix) && bucket.current(key).isPresent())
        .map(key -> request.parameter("delimiter").isEmpty() || key.indexOf('/', prefix.length()) < 0 ? key
            : key.substring(0, key.indexOf('/', prefix.length()) + 1))
        .filter(name -> name.compareTo(request.parameter("continuation-token")) > 0).distinct().sorted().toList();
    return page("ListBucketResult", names, name -> bucket.current(name).map(version -> element("Contents", fieldsOf(version)))
        .orElse(element("CommonPrefixes", element("Prefix", name))), last -> element("NextContinuationToken", last));
  }

  private Response listVersions(Request request) {
    List<Version> rows = bucket.versions.stream().filter(version -> version.key().startsWith(request.parameter("prefix")))
        .filter(version -> version.key().equals(request.parameter("key-marker"))
            ? version.id().compareTo(request.parameter("version-id-marker")) < 0
            : version.key().compareTo(request.parameter("key-marker")) > 0)
        .sorted(Comparator.comparing(Version::key)).toList();
    return page("ListVersionsResult", rows, version -> element(version.bytes().isPresent() ? "Version" : "DeleteMarker",
            fieldsOf(version) + element("VersionId", version.id())
            + element("IsLatest", bucket.keysOfVersions().indexOf(version.key()) == bucket.versions.indexOf(version))),
        last -> element("NextKeyMarker", last.key()) + element("NextVersionIdMarker", last.id()));
  }

  private Response listUploads(Request request) {
    List<String> ids = bucket.uploads.keySet().stream().filter(id -> id.compareTo(request.parameter("upload-id-marker")) > 0)
        .filter(id -> bucket.uploads.get(id).key().startsWith(request.parameter("prefix"))).toList();
    return page("ListMultipartUploadsResult", ids,
        id -> element("Upload", element("Key", bucket.uploads.get(id).key()) + element("UploadId", id)),
        last -> element("NextKeyMarker", bucket.uploads.get(last).key()) + element("NextUploadIdMarker", last));
  }

  private static <T> Response page(String root, List<T> rows, Function<T, String> xmlOf, Function<T, String> markersOf) {
    String next = rows.size() > PAGE_ROWS ? element("IsTruncated", true) + markersOf.apply(rows.get(PAGE_ROWS - 1)) : "";
    return new Response(200, element(root, next + rows.stream().limit(PAGE_ROWS).map(xmlOf).collect(Collectors.joining())));
  }

  private static String fieldsOf(Version version) {
    return element("Key", version.key()) + element("LastModified", version.modified()) + element("ETag", version.etag())
        + element("Size", version.bytes().map(bytes -> bytes.length).orElse(0));
  }

  private Response onObject(Request request) {
    if (request.query.containsKey("uploadId")) {
      Upload upload = bucket.uploads.get(request.parameter("uploadId"));
      return upload == null ? error(404, "NoSuchUpload", "No such upload") : onUpload(request, upload);
    }
    return switch (request.method) {
      case "POST" -> new Response(200, element("InitiateMultipartUploadResult", element("UploadId", bucket.beginUpload(request.key))));
      case "PUT" -> request.headers.containsKey("x-amz-copy-source") ? copy(request) : put(request.key, request.body);
      case "DELETE" -> request.query.containsKey("versionId") ? destroy(request) : delete(request.key);
      default -> request.query.containsKey("versionId") ? getVersion(request) : getCurrent(request);
    };
  }

  private Response getCurrent(Request request) {
    return bucket.current(request.key).map(version -> get(request, version.bytes().orElseThrow()))
        .orElse(error(404, "NoSuchKey", "No such key"));
  }

  private Response getVersion(Request request) {
    return bucket.versions.stream().filter(version -> version.id().equals(request.parameter("versionId"))).findFirst()
        .flatMap(Version::bytes).map(bytes -> new Response(200, Map.of(), bytes))
        .orElse(error(404, "NoSuchVersion", "No such version"));
  }

  private Response put(String key, byte[] bytes) {
    bucket.put(key, bytes);
    return new Response(200, "");
  }

  private Response copy(Request request) {
    if (failsOnce(Habit.LATE_ERROR, request)) {
      return error(200, "SlowDown", "Reduce your request rate");
    }
    Optional<Version> source = bucket.current(keyOf(request.header("x-amz-copy-source")));
    source.ifPresent(version -> bucket.put(request.key, version.bytes().orElseThrow()));
    return source.isPresent() ? new Response(200, "<CopyObjectResult/>") : error(200, "NoSuchKey", "No such key");
  }

  private Response get(Request request, byte[] bytes) {
    String[] range = request.header("range").split("[=-]", -1);
    int first = has(Habit.WRONG_RANGE) ? 0 : Integer.parseInt(range[1]);
    int end = Math.min(bytes.length, first + Integer.parseInt(range[2]) - Integer.parseInt(range[1]) + 1);
    if (has(Habit.IGNORES_RANGE)) {
      return new Response(200, Map.of(), bytes);
    }
    return first >= bytes.length ? error(416, "InvalidRange", "The range begins after the end")
        : new Response(206, Map.of("Content-Range", "bytes %s-%s/%s".formatted(first, end - 1, bytes.length)),
            Arrays.copyOfRange(bytes, first, end));
  }

  private Response delete(String key) {
    if (has(Habit.GOOGLE) && bucket.current(key).isEmpty()) {
      return error(404, "NoSuchKey", "No such key");
    }
    bucket.delete(key);
    return new Response(204, bucket.keysOfVersions().contains(key) ? Map.of("x-amz-delete-marker", "true") : Map.of(), new byte[0]);
  }

  private Response destroy(Request request) {
    List<Version> named = bucket.versions.stream().filter(version -> version.id().equals(request.parameter("versionId"))).toList();
    if (has(Habit.RETENTION) && named.stream().anyMatch(version -> version.bytes().isPresent() && bucket.isOfToday(version))) {
      return error(403, "AccessDenied", "Access Denied because object protected by object lock.");
    }
    bucket.versions.removeAll(named);
    return new Response(204, "");
  }

  private Response onUpload(Request request, Upload upload) {
    switch (request.method) {
      case "PUT" -> upload.parts().put(Integer.valueOf(request.parameter("partNumber")), request.body);
      case "DELETE" -> bucket.uploads.remove(request.parameter("uploadId"));
      default -> {
        return complete(request, upload);
      }
    }
    return new Response(200, Map.of("ETag", '"' + md5Of(request.body) + '"'), new byte[0]);
  }

  private Response complete(Request request, Upload upload) {
    List<byte[]> parts = new ArrayList<>(upload.parts().values());
    if (has(Habit.R2) && parts.stream().limit(parts.size() - 1).anyMatch(part -> part.length != parts.getFirst().length)) {
      return error(400, "InvalidPart", "All parts but the last must have the same length");
    }
    if (failsOnce(Habit.LATE_ERROR, request)) {
      return error(200, "InternalError", "Try again");
    }
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    parts.forEach(whole::writeBytes);
    byte[] digests = HexFormat.of().parseHex(parts.stream().map(MockStore::md5Of).collect(Collectors.joining()));
    bucket.add(upload.key(), Optional.of(whole.toByteArray()), md5Of(digests) + "-" + parts.size());
    bucket.uploads.remove(request.parameter("uploadId"));
    return new Response(200, failsOnce(Habit.LOST_COMPLETION, request) ? "  " : "<CompleteMultipartUploadResult/>");
  }

  private boolean failsOnce(Habit habit, Request request) {
    return has(habit) && failedCalls.add(request.header("amz-sdk-invocation-id"));
  }

  private static Response error(int status, String code, String message) {
    return new Response(status, "\n <?xml version=\"1.0\"?>" + element("Error", element("Code", code) + element("Message", message)));
  }

  private static String element(String name, Object content) {
    return "<" + name + ">" + content + "</" + name + ">";
  }

  static String md5Of(byte[] bytes) {
    return HexFormat.of().formatHex(RequestSigner.newMd5().digest(bytes));
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
