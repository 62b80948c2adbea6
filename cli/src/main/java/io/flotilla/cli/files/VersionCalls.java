package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The S3 calls about versions. */
record VersionCalls(S3Transport transport) {
  static final String ENABLED = "Enabled";
  static final String SUSPENDED = "Suspended";

  /** {@code object} is empty for a delete marker. */
  record ListedVersion(S3Url url, String id, Instant modified, boolean isCurrent, Optional<StoreCalls.ListedObject> object)
      implements StoreCalls.Listed {}

  /** The store has ignored the question for versions. */
  static final class Unsupported extends IOException {
    private static final long serialVersionUID = 1L;

    Unsupported(String message) {
      super(message);
    }
  }

  /** Takes the rows of a listing, and may send requests meanwhile. */
  interface Reader {
    void accept(StoreCalls.Listed row) throws IOException, InterruptedException;
  }

  /** {@link #ENABLED}, {@link #SUSPENDED}, or empty if the bucket has never had versioning. */
  String status(S3Url bucket) throws IOException, InterruptedException {
    return transport.send(StoreRequest.of("GET", bucket.withKey("")).withQuery("versioning", ""))
        .xml("VersioningConfiguration").text("Status");
  }

  void setStatus(S3Url bucket, String status) throws IOException, InterruptedException {
    String document = "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>".formatted(status);
    transport.send(StoreRequest.of("PUT", bucket).withQuery("versioning", "").withBody(document.getBytes(UTF_8)));
  }

  /** Passes on the versions of each key with this prefix, the newest first. Returns the number of rows. */
  long list(S3Url prefix, boolean isRecursive, Reader reader) throws IOException, InterruptedException {
    StoreRequest request = StoreRequest.of("GET", prefix.withKey("")).withQuery("versions", "")
        .withQuery("encoding-type", "url")
        .withQuery("prefix", prefix.key()).withQuery("delimiter", isRecursive ? "" : "/");
    long count = 0;
    while (true) {
      ResponseXml page = pageOf(request);
      Function<String, S3Url> urlOf = StoreCalls.urlsOf(page, prefix);
      for (ResponseXml row : page.children("Version", "DeleteMarker", "CommonPrefixes").toList()) {
        reader.accept(row.is("CommonPrefixes")
            ? new StoreCalls.ListedFolder(urlOf.apply(row.text("Prefix")))
            : versionOf(row, urlOf));
        count++;
      }
      if (!page.text("IsTruncated").equals("true")) {
        return count;
      }
      request = request.withQuery("key-marker", urlOf.apply(page.text("NextKeyMarker")).key())
          .withQuery("version-id-marker", page.text("NextVersionIdMarker"));
    }
  }

  /** Google lists versions in S3's form only with a header, which other stores may refuse. */
  private ResponseXml pageOf(StoreRequest request) throws IOException, InterruptedException {
    StoreResponse response = transport.send(request);
    Optional<ResponseXml> page = ResponseXml.parse(response.body(), "ListVersionsResult");
    if (page.isPresent()) {
      return page.get();
    }
    response = transport.send(request.withHeader("x-amz-interop-list-objects-format", "enabled"));
    return ResponseXml.parse(response.body(), "ListVersionsResult")
        .orElseThrow(() -> new Unsupported(request.url() + ": the store does not list versions"));
  }

  private static ListedVersion versionOf(ResponseXml row, Function<String, S3Url> urlOf) {
    return new ListedVersion(urlOf.apply(row.text("Key")), row.text("VersionId"), Instant.parse(row.text("LastModified")),
        row.text("IsLatest").equals("true"),
        row.is("Version") ? Optional.of(StoreCalls.objectOf(row, urlOf)) : Optional.empty());
  }

  /** Copies an old version on top of the current one. Returns false if the key has changed since it was listed. */
  boolean restore(ListedVersion old, ListedVersion current) throws IOException, InterruptedException {
    StoreRequest copy = StoreRequest.of("PUT", old.url)
        .withHeader("x-amz-copy-source", old.url.path() + "?versionId=" + old.id);
    try {
      transport.send(current.object.map(object -> copy.withHeader("if-match", '"' + object.etag() + '"'))
          .orElseGet(() -> copy.withHeader("if-none-match", "*"))).xml("CopyObjectResult");
      return true;
    } catch (StoreRefusal refusal) {
      if (!refusal.hasCode("PreconditionFailed") && !refusal.hasCode("NoSuchKey")) {
        throw refusal;
      }
      // A retry fails its condition if the first attempt was applied.
      return refusal.wasRepeated()
          && new StoreCalls(transport).describe(old.url).etag().equals(old.object.orElseThrow().etag());
    }
  }

  /**
   * Destroys the versions of one key, which are ordered as in a listing. The current one goes last, and only if all
   * others have gone. Otherwise a deleted object would be back, and perhaps public. Returns how many stay.
   */
  int destroyAll(List<ListedVersion> versions) throws IOException, InterruptedException {
    int staying = 0;
    for (ListedVersion version : versions.reversed()) {
      boolean hidesOthers = staying > 0 && version.isCurrent;
      staying += hidesOthers || !destroyUnlessLocked(version.url, version.id) ? 1 : 0;
    }
    return staying;
  }

  void destroy(S3Url url, String id) throws IOException, InterruptedException {
    transport.delete(StoreRequest.of("DELETE", url).withQuery("versionId", id));
  }

  private boolean destroyUnlessLocked(S3Url url, String id) throws IOException, InterruptedException {
    try {
      destroy(url, id);
      return true;
    } catch (StoreRefusal refusal) {
      if (!refusal.isAboutLock()) {
        throw refusal;
      }
      return false;
    }
  }
}
