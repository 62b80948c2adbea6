package io.flotilla.cli.files;

import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The S3 calls that the commands use. */
final class StoreCalls {
  /** A row of a listing. */
  sealed interface Listed permits ListedObject, ListedFolder, ListedBucket, VersionCalls.ListedVersion {
    S3Url url();
  }

  /** {@code etag} is without its quotes. */
  record ListedObject(S3Url url, long size, Instant modified, String etag) implements Listed {}

  record ListedFolder(S3Url url) implements Listed {}

  record ListedBucket(S3Url url, Instant created) implements Listed {}

  private final S3Transport transport;

  StoreCalls(S3Transport transport) {
    this.transport = transport;
  }

  ExtendedCalls extended(PrintWriter err) {
    return new ExtendedCalls(transport, err);
  }

  UploadCalls uploads() {
    return new UploadCalls(transport);
  }

  VersionCalls versions() {
    return new VersionCalls(transport);
  }

  List<ListedBucket> buckets() throws IOException, InterruptedException {
    return transport.send(StoreRequest.of("GET", new S3Url("", ""))).xml("ListAllMyBucketsResult")
        .children("Buckets").flatMap(all -> all.children("Bucket"))
        .map(bucket -> new ListedBucket(new S3Url(bucket.text("Name"), ""), Instant.parse(bucket.text("CreationDate"))))
        .toList();
  }

  void createBucket(S3Url bucket) throws IOException, InterruptedException {
    StoreRequest request = StoreRequest.of("PUT", bucket);
    try {
      sendChange(request, "BucketAlreadyOwnedByYou");
    } catch (StoreRefusal refusal) {
      if (!refusal.hasCode("IllegalLocationConstraintException")) {
        throw refusal;
      }
      // AWS needs the region in the body, except for us-east-1. Other stores may refuse AWS's names there.
      String document = "<CreateBucketConfiguration><LocationConstraint>%s</LocationConstraint></CreateBucketConfiguration>"
          .formatted(transport.region());
      sendChange(request.withBody(document.getBytes(StandardCharsets.UTF_8)), "BucketAlreadyOwnedByYou");
    }
  }

  /** Any other refusal is left for the caller's own request. */
  boolean isBeingRestored(S3Url bucket) throws IOException, InterruptedException {
    try {
      var _ = transport.send(listing(bucket).withQuery("max-keys", "1"));
      return false;
    } catch (StoreRefusal refusal) {
      return refusal.hasCode("InvalidBucketState");
    }
  }

  void deleteBucket(S3Url bucket) throws IOException, InterruptedException {
    sendChange(StoreRequest.of("DELETE", bucket), "NoSuchBucket");
  }

  /** Passes on everything with this prefix, page by page. Returns the number of rows. */
  long list(S3Url prefix, boolean isRecursive, Consumer<Listed> reader) throws IOException, InterruptedException {
    StoreRequest request = isRecursive ? listing(prefix) : listing(prefix).withQuery("delimiter", "/");
    long count = 0;
    while (true) {
      ResponseXml page = transport.send(request).xml("ListBucketResult");
      List<Listed> rows = rowsOf(page, prefix);
      rows.forEach(reader);
      count += rows.size();
      if (!page.text("IsTruncated").equals("true")) {
        return count;
      }
      request = request.withQuery("continuation-token", page.text("NextContinuationToken"));
    }
  }

  /** Fails for a folder without objects, unless it is a whole bucket. */
  List<ListedObject> objectsIn(S3Url folder, PrintWriter err) throws IOException, InterruptedException {
    List<ListedObject> objects = new ArrayList<>();
    try (ProgressDisplay progress = new ProgressDisplay(err, "listing", Progress.Unit.KEYS, Progress.UNKNOWN)) {
      list(folder.asFolder(), true, row -> {
        if (row instanceof ListedObject object) {
          objects.add(object);
          progress.advance(1);
        }
      });
    }
    if (objects.isEmpty() && !folder.key().isEmpty()) {
      throw new CommandFailedException(folder.asFolder() + ": there is no such folder");
    }
    return objects;
  }

  /** Uses a listing, because the response to a refused HEAD request has no reason. */
  ListedObject describe(S3Url url) throws IOException, InterruptedException {
    for (Listed row : rowsOf(transport.send(listing(url).withQuery("max-keys", "1")).xml("ListBucketResult"), url)) {
      if (row instanceof ListedObject object && object.url().equals(url)) {
        return object;
      }
    }
    throw new IOException(url + ": there is no such object. For a folder, use --recursive");
  }

  /** Reads a range of exactly this version. */
  StoreResponse read(ListedObject object, long from, int length) throws IOException, InterruptedException {
    try {
      return transport.send(StoreRequest.of("GET", object.url()).withHeader("if-match", '"' + object.etag() + '"')
          .withRange(new ByteRange(from, length)));
    } catch (StoreRefusal refusal) {
      throw refusal;
    } catch (IOException failure) {
      // If even a listing fails, the problem is the store and not the object.
      transport.sendBriefly(listing(object.url()).withQuery("max-keys", "1"));
      throw new UnreadableObject(failure.getMessage());
    }
  }

  void put(S3Url url, String contentType, byte[] bytes) throws IOException, InterruptedException {
    transport.send(StoreRequest.of("PUT", url).withHeader("content-type", contentType).withBody(bytes));
  }

  void copy(S3Url source, S3Url target) throws IOException, InterruptedException {
    transport.send(StoreRequest.of("PUT", target).withHeader("x-amz-copy-source", source.path())).xml("CopyObjectResult");
  }

  /**
   * Deletes only the listed version. Otherwise a retry could delete what another client has written since the first attempt.
   *
   * @return false if the object has changed, and stays
   */
  boolean maybeDelete(ListedObject object) throws IOException, InterruptedException {
    try {
      transport.delete(StoreRequest.of("DELETE", object.url()).withHeader("if-match", '"' + object.etag() + '"'));
      return true;
    } catch (StoreRefusal refusal) {
      if (!refusal.hasCode("PreconditionFailed")) {
        throw refusal;
      }
      return false;
    }
  }

  /** {@code codeIfDone} is the refusal that a retry gets if the first attempt was applied. */
  private void sendChange(StoreRequest request, String codeIfDone) throws IOException, InterruptedException {
    try {
      transport.send(request);
    } catch (StoreRefusal refusal) {
      if (!refusal.wasRepeated() || !refusal.hasCode(codeIfDone)) {
        throw refusal;
      }
    }
  }

  private static StoreRequest listing(S3Url prefix) {
    return StoreRequest.of("GET", prefix.withKey("")).withQuery("list-type", "2").withQuery("encoding-type", "url")
        .withQuery("prefix", prefix.key());
  }

  private static List<Listed> rowsOf(ResponseXml page, S3Url prefix) {
    Function<String, S3Url> urlOf = urlsOf(page, prefix);
    Stream<Listed> folders = page.children("CommonPrefixes").map(row -> new ListedFolder(urlOf.apply(row.text("Prefix"))));
    Stream<Listed> objects = page.children("Contents").map(row -> objectOf(row, urlOf));
    return Stream.concat(folders, objects).toList();
  }

  /** Reads the keys of this page. */
  static Function<String, S3Url> urlsOf(ResponseXml page, S3Url prefix) {
    boolean isEncoded = page.text("EncodingType").equals("url");
    return key -> prefix.withKey(isEncoded ? URLDecoder.decode(key, StandardCharsets.UTF_8) : key);
  }

  static ListedObject objectOf(ResponseXml row, Function<String, S3Url> urlOf) {
    return new ListedObject(urlOf.apply(row.text("Key")), Long.parseLong(row.text("Size")),
        Instant.parse(row.text("LastModified")), row.text("ETag").replace("\"", ""));
  }
}
