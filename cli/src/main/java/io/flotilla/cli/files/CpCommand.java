package io.flotilla.cli.files;

import io.flotilla.cli.files.StoreCalls.ListedObject;
import io.flotilla.os.UserPaths;
import io.flotilla.text.Printable;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code flotilla files cp}: turns its two arguments into a {@link CopyBatch}. */
@Command(name = "cp", description = "Uploads, downloads or copies objects. Replaces a target that exists.",
    footer = {"", "Examples:", "  flotilla files cp report.pdf s3://docs/2027/", "  flotilla files cp -r s3://docs/2027 archive",
      "  tar c src | flotilla files cp - s3://docs/src.tar"})
final class CpCommand implements Callable<Integer> {
  private static final String STANDARD_STREAM = "-";

  @Parameters(index = "0", paramLabel = "SOURCE", description = "a file, s3://BUCKET/KEY, or - for standard input")
  private String source;

  @Parameters(index = "1", paramLabel = "TARGET",
      description = "a file, s3://BUCKET/KEY, or - for standard output; in a folder or after a slash, the source keeps its name")
  private String target;

  @Option(names = {"-r", "--recursive"}, description = "copy the content of the folder SOURCE into the folder TARGET")
  private boolean isRecursive;

  @Option(names = "--content-type", paramLabel = "TYPE", description = "media type of uploads (default: by the key's extension)")
  private String contentType = "";

  @Option(names = "--part-size", paramLabel = "MIB", description = "upload equal parts of this size, " + PartSizes.MIN_MIB + " to "
      + PartSizes.MAX_MIB + " (default: a file's size decides; the parts of a pipe grow after 10 GiB)")
  private Integer partMib;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Optional<S3Url> from = urlOf(source);
    Optional<S3Url> to = urlOf(target);
    validate(from, to);
    return options.run(store -> {
      CopyBatch batch = new CopyBatch(spec.commandLine().getErr());
      if (from.isEmpty()) {
        Optional<PartSizes> parts = Optional.ofNullable(partMib).map(PartSizes::ofMib);
        addUploads(batch, new Uploader(store, parts, spec.commandLine().getErr()), to.orElseThrow());
      } else if (to.isEmpty()) {
        addDownloads(batch, store, from.get());
      } else {
        addCopies(batch, store, from.get(), to.get());
      }
      String summary = batch.run();
      if (!target.equals(STANDARD_STREAM)) {
        spec.commandLine().getErr().println(summary);
      }
    });
  }

  private void validate(Optional<S3Url> from, Optional<S3Url> to) {
    options.require(!source.isEmpty() && !target.isEmpty(), "SOURCE and TARGET must not be empty");
    options.require(from.isPresent() || to.isPresent(), "SOURCE or TARGET must begin with s3://");
    options.require(!isRecursive || !List.of(source, target).contains(STANDARD_STREAM), "--recursive cannot be combined with '-'");
    options.require(!source.equals(STANDARD_STREAM) || !to.orElseThrow().isFolder(), "standard input has no name, so TARGET must be a whole key");
    options.require(contentType.isEmpty() || from.isEmpty(), "--content-type is only for uploads");
    options.require(contentType.matches("([!-~]+( [!-~]+)*)?"), "--content-type = %s: must be a type such as text/plain".formatted(contentType));
    if (partMib != null) {
      options.require(from.isEmpty(), "--part-size is only for uploads");
      options.require(partMib >= PartSizes.MIN_MIB && partMib <= PartSizes.MAX_MIB,
          "--part-size = %s: must be %s to %s (MiB)".formatted(partMib, PartSizes.MIN_MIB, PartSizes.MAX_MIB));
    }
    boolean isFolder = from.map(S3Url::isFolder).orElseGet(() -> Files.isDirectory(UserPaths.of(source)));
    options.require(isRecursive || !isFolder, Printable.line(source) + " is a folder: use --recursive");
  }

  private void addUploads(CopyBatch batch, Uploader uploader, S3Url to) throws IOException {
    Path path = UserPaths.of(source);
    if (Files.isDirectory(path)) {
      SourceFolder.filesIn(path, batch::onFailure)
          .forEach((file, size) -> batch.add(size, upload(uploader, file, to.resolve(path.relativize(file).toString()))));
    } else {
      S3Url url = to.isFolder() || isRecursive ? to.resolve(path.getFileName().toString()) : to;
      batch.add(Files.isRegularFile(path) ? Files.size(path) : Progress.UNKNOWN, upload(uploader, path, url));
    }
  }

  private CopyBatch.Action upload(Uploader uploader, Path file, S3Url url) {
    String type = contentType.isEmpty() ? url.contentType() : contentType;
    return progress -> uploader.upload(file, url, type, progress);
  }

  private void addDownloads(CopyBatch batch, StoreCalls store, S3Url from) throws IOException, InterruptedException {
    Path path = UserPaths.of(target);
    TargetFolder folder = new TargetFolder(path);
    boolean isIntoFolder = isRecursive || target.endsWith("/") || Files.isDirectory(path);
    for (ListedObject object : objectsOf(store, from)) {
      String name = nameOf(object, from);
      batch.add(object.size(), progress -> {
        if (!isIntoFolder) {
          new Downloader(store, object, progress).toNamed(path);
        } else if (object.url().isFolder() && object.size() == 0) { // Many tools mark a folder with such an object.
          TargetFolder.create(name.isEmpty() ? path : folder.placeOf(name.substring(0, name.length() - 1)));
        } else {
          new Downloader(store, object, progress).toFile(folder.placeOf(name));
        }
      });
    }
  }

  private void addCopies(CopyBatch batch, StoreCalls store, S3Url from, S3Url to) throws IOException, InterruptedException {
    List<ListedObject> objects = objectsOf(store, from);
    Set<S3Url> sources = objects.stream().map(ListedObject::url).collect(Collectors.toSet());
    for (ListedObject object : objects) {
      S3Url url = isRecursive || to.isFolder() ? to.resolve(nameOf(object, from)) : to;
      if (sources.contains(url)) {
        throw new CommandFailedException(url + " is both a source and a target, so nothing was copied");
      }
      if (!url.key().isEmpty()) { // The object that marks a folder has no place at the top of a bucket.
        batch.add(object.size(), progress -> {
          store.copy(object.url(), url);
          progress.accept(object.size());
        });
      }
    }
  }

  private List<ListedObject> objectsOf(StoreCalls store, S3Url from) throws IOException, InterruptedException {
    return isRecursive ? store.objectsIn(from, spec.commandLine().getErr()) : List.of(store.describe(from));
  }

  private String nameOf(ListedObject object, S3Url from) {
    return isRecursive ? object.url().below(from) : from.name();
  }

  private Optional<S3Url> urlOf(String argument) {
    try {
      return Optional.of(argument).filter(S3Url::isMeant).map(S3Url::parse);
    } catch (TypeConversionException invalid) {
      throw new ParameterException(spec.commandLine(), invalid.getMessage());
    }
  }
}
