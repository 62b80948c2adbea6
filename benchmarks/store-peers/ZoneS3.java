import module java.base;

import io.flotilla.signer.ClientKey;
import io.flotilla.signer.RequestSigner;

/** The rows of small S3 objects. */
final class ZoneS3 {
  private static final int PORT = 9000;
  private static final int OBJECT_BYTES = 4096;
  private static final String BUCKET = "/zones";
  private static final String OBJECT = BUCKET + "/one";
  private static boolean hasBucket;

  private final ZoneRun run;
  private final BareHttp http;
  private final RequestSigner signer;
  private String content;

  private ZoneS3(ZoneRun run, Path credentials) throws Exception {
    this.run = run;
    http = new BareHttp(run.connect(PORT));
    Properties key = new Properties();
    key.load(new StringReader(Files.readString(credentials)));
    signer = new RequestSigner(
        new ClientKey(key.getProperty("aws_access_key_id"), key.getProperty("aws_secret_access_key")), "us-east-1");
    createBucketOnce();
  }

  private void createBucketOnce() throws Exception {
    if (!hasBucket) {
      signed("PUT", BUCKET, "").call();
      hasBucket = true;
    }
  }

  static List<ZoneRow> rows(Path credentials) {
    return List.of(
        new ZoneRow("s3-put", "S3: PUT of 4 KiB", run -> new ZoneS3(run, credentials).put()),
        new ZoneRow("s3-get", "S3: GET of 4 KiB", run -> new ZoneS3(run, credentials).get()));
  }

  private void put() throws Exception {
    run.repeat(() -> run.time(nextPut()));
    ZoneRow.expect("the object", content, signed("GET", OBJECT, "").call());
  }

  private void get() throws Exception {
    nextPut().call();
    run.repeat(() -> ZoneRow.expect("the object", content, run.time(signed("GET", OBJECT, ""))));
  }

  private Callable<String> nextPut() {
    content = BareHttp.text(ZoneRow.randomBytes(OBJECT_BYTES));
    return signed("PUT", OBJECT, content);
  }

  private Callable<String> signed(String method, String path, String body) {
    Map<String, String> headers = signer.sign(method, http.authority, path, Map.of(), RequestSigner.UNSIGNED_PAYLOAD, Instant.now());
    return () -> http.send(method, path, headers, body).response();
  }
}
