package io.flotilla.cli.files;

import io.flotilla.backup.repository.BucketStorage;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.cli.files.VersionCalls.ListedVersion;
import io.flotilla.os.TemporaryFolder;
import io.flotilla.signer.S3Target;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/** A repository in a bucket of any S3 store. Drafts and copies lie in this machine's folder for temporary files. */
public final class S3Storage implements BucketStorage {
  private static final int READ_BYTES = 8 << 20;
  private static final Duration MAX_SILENCE = Duration.ofSeconds(60);

  private interface Call<T> {
    T run() throws IOException, InterruptedException;
  }

  private final S3Transport transport;
  private final StoreCalls calls;
  private final S3Url root;
  private final PrintWriter err;
  private volatile boolean hasLeftMarker;

  private S3Storage(S3Transport transport, S3Url root, PrintWriter err) {
    this.transport = transport;
    this.calls = new StoreCalls(transport);
    this.root = root.asFolder();
    this.err = err;
  }

  public static boolean isMeant(String place) {
    return S3Url.isMeant(place);
  }

  /** Unlike the commands for files, it never uses the local cluster or its key. */
  public static S3Storage open(String url, List<URI> endpoints, CaOption trusted,
      Map<String, String> environment, PrintWriter err) throws IOException {
    S3Url root;
    try {
      root = S3Url.parse(url);
    } catch (TypeConversionException invalid) {
      throw new CommandFailedException(invalid.getMessage(), invalid);
    }
    if (endpoints.isEmpty() && Stream.of("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL").allMatch(name -> environment.getOrDefault(name, "").isBlank())) {
      throw new CommandFailedException(root + ": specify its endpoint with --s3-endpoint or AWS_ENDPOINT_URL");
    }
    S3Target target = new S3Target.Search(endpoints, Path.of("/dev/null"), false, environment).find();
    S3Route route = S3Route.to(target.endpoints(), trusted, environment);
    return new S3Storage(new S3Transport(target, route, MAX_SILENCE, Retries.USUAL_LIMIT, err), root, err);
  }

  public String bucket() {
    return root.bucket();
  }

  public String keyOf(String name) {
    return root.resolve(name).key();
  }

  @Override
  public List<Item> list(String folder) throws IOException {
    List<Item> items = new ArrayList<>();
    run(() -> calls.list(root.resolve(folder), false, row -> items.add(row instanceof StoreCalls.ListedObject object
        ? new Item(row.url().below(root), object.size(), object.modified())
        : new Item(row.url().below(root), 0, Instant.EPOCH))));
    items.removeIf(item -> item.name().equals(folder)); // Some programs store a folder as an empty object.
    return items;
  }

  @Override
  public byte[] read(String name, long from, int length) throws IOException {
    if (length == 0) {
      return new byte[0]; // HTTP has no empty range.
    }
    S3Url url = root.resolve(name);
    try {
      return run(() -> transport.send(StoreRequest.of("GET", url).withRange(new ByteRange(from, length)))).body();
    } catch (StoreRefusal refusal) {
      if (refusal.hasCode("InvalidRange")) {
        return new byte[0];
      }
      throw refusal.hasCode("NoSuchKey") ? new NoSuchFileException(url.toString()) : refusal;
    }
  }

  @Override
  public LocalFile fetch(String name) throws IOException {
    LocalFile copy = newDraft();
    try (OutputStream out = copy.write();
        ProgressDisplay progress =
            new ProgressDisplay(err, "fetching", Progress.Unit.BYTES, Progress.UNKNOWN)) {
      for (long from = 0;; from += READ_BYTES) {
        byte[] bytes = read(name, from, READ_BYTES);
        out.write(bytes);
        progress.advance(bytes.length);
        if (bytes.length < READ_BYTES) {
          return copy;
        }
      }
    } catch (IOException | RuntimeException failure) {
      copy.close();
      throw failure;
    }
  }

  @Override
  public LocalFile newDraft() throws IOException {
    return LocalFile.createIn(TemporaryFolder.usual());
  }

  @Override
  public void store(LocalFile draft, String name) throws IOException {
    run(() -> {
      new Uploader(calls, Optional.empty(), err)
          .upload(draft.path(), root.resolve(name), "application/octet-stream", _ -> { });
      return name;
    });
  }

  @Override
  public void delete(String name) throws IOException {
    Optional<StoreResponse> response = run(() -> transport.delete(StoreRequest.of("DELETE", root.resolve(name))));
    if (response.flatMap(answer -> answer.headers().firstValue("x-amz-delete-marker")).orElse("").equals("true")) {
      hasLeftMarker = true;
    }
  }

  /** Some stores have no versions, and some keys may not list them. That matters only if a deletion has left a marker. */
  @Override
  public List<Version> versions(String folder) throws IOException {
    List<Version> versions = new ArrayList<>();
    try {
      run(() -> calls.versions().list(root.resolve(folder), true, row -> versions.add(versionOf((ListedVersion) row))));
      return List.copyOf(versions);
    } catch (StoreRefusal | VersionCalls.Unsupported refusal) {
      if (hasLeftMarker || !versions.isEmpty()) {
        throw new Refused(refusal);
      }
      return List.of();
    }
  }

  private Version versionOf(ListedVersion listed) {
    Version.Kind ofObject = listed.isCurrent() ? Version.Kind.CURRENT : Version.Kind.OLD;
    return new Version(listed.url().below(root), listed.id(), listed.object().isPresent() ? ofObject : Version.Kind.MARKER,
        listed.object().map(StoreCalls.ListedObject::size).orElse(0L));
  }

  @Override
  public byte[] bytesOf(Version version) throws IOException {
    StoreRequest request = StoreRequest.of("GET", root.resolve(version.name())).withQuery("versionId", version.id());
    return runRefusable(() -> transport.send(request)).body();
  }

  @Override
  public void destroy(Version version) throws IOException {
    runRefusable(() -> {
      calls.versions().destroy(root.resolve(version.name()), version.id());
      return version;
    });
  }

  @Override
  public List<Upload> uploads(String folder) throws IOException {
    return runRefusable(() -> calls.uploads().list(root.resolve(folder))).stream()
        .map(upload -> new Upload(upload.url().below(root), upload.id())).toList();
  }

  @Override
  public void abort(Upload upload) throws IOException {
    runRefusable(() -> {
      calls.uploads().abort(new UploadCalls.Upload(root.resolve(upload.name()), upload.id()));
      return upload;
    });
  }

  private static <T> T runRefusable(Call<T> call) throws IOException {
    try {
      return run(call);
    } catch (StoreRefusal refusal) {
      throw new Refused(refusal);
    }
  }

  private static <T> T run(Call<T> call) throws IOException {
    try {
      return call.run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  @Override
  public void close() {
    transport.close();
  }

  @Override
  public String toString() {
    return root.toString();
  }
}
