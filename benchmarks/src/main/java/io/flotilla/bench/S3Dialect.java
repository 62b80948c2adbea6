package io.flotilla.bench;

import io.flotilla.signer.RequestSigner;
import io.flotilla.signer.S3Endpoint;
import io.flotilla.signer.S3Target;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** S3's PutObject and GetObject in one bucket. The generator hashes each value only once, before the load begins. */
final class S3Dialect implements Dialect {
  private static final int MAX_READ_BUFFER_BYTES = 256 << 10;

  private final RequestSigner signer;
  private final URI endpoint;
  private final String bucket;
  private final int valueSizeBytes;
  private final List<ByteBuffer> bodies;
  private final List<Map<String, String>> digests;
  private final int tokenBytes;

  S3Dialect(S3Target target, String bucket, int valueSizeBytes) {
    this.bucket = bucket;
    this.valueSizeBytes = valueSizeBytes;
    signer = new RequestSigner(target.key(), target.region());
    endpoint = target.endpoints().getFirst();
    Values values = new Values(valueSizeBytes);
    bodies = IntStream.range(0, values.count()).mapToObj(values::get).map(Dialect::direct).toList();
    digests = IntStream.range(0, values.count())
        .mapToObj(number -> Map.of("content-md5", RequestSigner.contentMd5Of(values.get(number)))).toList();
    tokenBytes = target.key().sessionToken().orElse("").length();
  }

  /** Creates the bucket unless it exists. So a wrong key or address is reported before the load begins. */
  void createBucket(Duration timeout) throws IOException, InterruptedException {
    HttpRequest request = signer.newRequest("PUT", endpoint, "/" + bucket, Map.of(), RequestSigner.UNSIGNED_PAYLOAD)
        .PUT(HttpRequest.BodyPublishers.noBody()).version(HttpClient.Version.HTTP_1_1).timeout(timeout).build();
    HttpResponse<String> response;
    try (HttpClient http = HttpClient.newHttpClient()) {
      response = http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new IOException(endpoint + " does not respond", e);
    }
    if (response.statusCode() != HttpURLConnection.HTTP_OK && response.statusCode() != HttpURLConnection.HTTP_CONFLICT) {
      throw new IOException("cannot create %s: status %s, %s".formatted(request.uri(), response.statusCode(), response.body()));
    }
  }

  @Override
  public int maxHeadBytes() {
    return Dialect.super.maxHeadBytes() + tokenBytes;
  }

  @Override
  public void writeHead(Operation operation, ByteBuffer target) {
    boolean isRead = operation.kind() == Operation.Kind.READ;
    String method = isRead ? "GET" : "PUT";
    String path = "/" + bucket + "/" + new String(Keys.name(operation.key()), StandardCharsets.US_ASCII);
    String host = S3Endpoint.hostOf(endpoint);
    Map<String, String> headers = isRead ? Map.of() : digests.get(operation.value() % digests.size());
    StringBuilder head = new StringBuilder(maxHeadBytes()).append(method + " " + path + " HTTP/1.1\r\nHost: " + host + "\r\n");
    signer.sign(method, host, path, headers, RequestSigner.UNSIGNED_PAYLOAD, Instant.now())
        .forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
    head.append(isRead ? "\r\n" : "Content-Length: " + valueSizeBytes + "\r\n\r\n");
    target.put(head.toString().getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public ByteBuffer body(Operation operation) {
    return operation.kind() == Operation.Kind.WRITE ? bodies.get(operation.value() % bodies.size()) : NO_BODY;
  }

  /** A large object would need too many system calls with the usual buffer. */
  @Override
  public int readBufferBytes() {
    return Math.clamp(valueSizeBytes, Dialect.super.readBufferBytes(), MAX_READ_BUFFER_BYTES);
  }
}
