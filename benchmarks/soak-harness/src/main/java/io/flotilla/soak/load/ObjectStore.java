package io.flotilla.soak.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.soak.host.Credentials;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Objects, through the AWS SDK. An object begins with its version and value, and the value determines all other bytes. It is replaced only
 * after it has been read in full, with {@code If-Match}. So no later write can hide an object that has lost its bytes.
 */
final class ObjectStore implements Store {
  private static final int PORT = 9000;
  private static final String BUCKET = "soak";
  private static final int MOST_SMALL_BYTES = 16 * 1024;
  private static final int MOST_LARGE_BYTES = 400 * 1024;

  private record Seen(long version, String etag) {}

  /** One for each node, because the SDK knows only one endpoint. */
  private final List<S3Client> clients;
  private final Map<String, Seen> seen = new ConcurrentHashMap<>();

  ObjectStore(Route route) {
    clients = route.endpoints("https://", PORT).stream().map(endpoint -> connect(endpoint, route.credentials())).toList();
  }

  void createBucket() {
    try {
      anyClient().createBucket(request -> request.bucket(BUCKET));
    } catch (S3Exception failure) {
      if (failure.statusCode() != 409) {
        throw failure;
      }
    }
  }

  @Override
  public boolean hasVersions() {
    return false;
  }

  @Override
  public Outcome get(String key) {
    try {
      ResponseBytes<GetObjectResponse> object = anyClient().getObjectAsBytes(request -> request.bucket(BUCKET).key(key));
      Outcome.Found found = parse(object.asByteArrayUnsafe());
      seen.put(key, new Seen(found.version(), object.response().eTag()));
      return found;
    } catch (NoSuchKeyException _) {
      return new Outcome.Absent();
    }
  }

  @Override
  public Outcome put(String key, String value) {
    throw new UnsupportedOperationException("the version of an unconditional write would be unknown");
  }

  @Override
  public Outcome putIfVersion(String key, String value, long version) {
    Seen last = seen.getOrDefault(key, new Seen(0, ""));
    if (last.version() != version) {
      return new Outcome.NotApplied();
    }
    PutObjectRequest.Builder request = PutObjectRequest.builder().bucket(BUCKET).key(key);
    try {
      anyClient().putObject((version == 0 ? request.ifNoneMatch("*") : request.ifMatch(last.etag())).build(),
          RequestBody.fromBytes(content(value, version + 1)));
      return new Outcome.Written(version + 1);
    } catch (S3Exception failure) {
      if (failure.statusCode() == 412) {
        return new Outcome.NotApplied();
      }
      throw failure;
    }
  }

  @Override
  public void close() {
    clients.forEach(S3Client::close);
  }

  static byte[] content(String value, long version) {
    Random random = new Random(value.hashCode());
    byte[] head = (version + " " + value + "\n").getBytes(ISO_8859_1);
    byte[] content = new byte[head.length + random.nextInt(random.nextInt(10) == 0 ? MOST_LARGE_BYTES : MOST_SMALL_BYTES)];
    random.nextBytes(content);
    System.arraycopy(head, 0, content, 0, head.length);
    return content;
  }

  /** Damaged bytes give a value that no client has written, so the history is not linearizable. */
  static Outcome.Found parse(byte[] content) {
    String[] head = new String(content, 0, Math.min(content.length, 64), ISO_8859_1).split("[ \n]", 3);
    if (head.length == 3 && head[0].matches("[0-9]{1,18}") && Arrays.equals(content, content(head[1], Long.parseLong(head[0])))) {
      return new Outcome.Found(head[1], Long.parseLong(head[0]));
    }
    return new Outcome.Found(content.length + " damaged bytes", 1);
  }

  private S3Client anyClient() {
    return clients.get(ThreadLocalRandom.current().nextInt(clients.size()));
  }

  private static S3Client connect(String endpoint, Credentials credentials) {
    return S3Client.builder().endpointOverride(URI.create(endpoint)).forcePathStyle(true).region(Region.US_EAST_1)
        .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(credentials.s3KeyId(), credentials.s3Secret())))
        .httpClientBuilder(Apache5HttpClient.builder().tlsTrustManagersProvider(credentials.certificates()::trustManagers))
        // After a retry, 412 would not prove that the write has had no effect.
        .overrideConfiguration(calls -> calls.retryStrategy(AwsRetryStrategy.doNotRetry()).apiCallTimeout(Route.TIMEOUT.multipliedBy(2)))
        .build();
  }
}
