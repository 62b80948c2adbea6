package io.flotilla.cli.files;

import io.flotilla.cli.files.StoreCalls.ListedObject;
import io.flotilla.os.DurableFiles;
import io.flotilla.signer.RequestSigner;
import io.flotilla.text.Printable;
import io.flotilla.work.ParallelTasks;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.UUID;
import java.util.function.LongConsumer;

/** Reads an object in ranges. So a failed node costs only one range, and the next node continues with the same version. */
record Downloader(StoreCalls store, ListedObject object, LongConsumer progress) {
  private static final int RANGE_BYTES = 8 << 20;
  private static final Path DESCRIPTORS = Path.of("/dev/fd");

  private interface Sink {
    void write(byte[] bytes) throws IOException, InterruptedException;
  }

  /** For a target that the user has named: standard output, a device, a pipe, a link or a file. */
  void toNamed(Path target) throws IOException, InterruptedException {
    if (Files.isSymbolicLink(target) && !Files.exists(target)) {
      throw new FileSystemException(target.toString(), null, "it is a link to a file that does not exist");
    }
    if (target.toString().equals("-")) {
      toPipe(System.out);
    } else if (!Files.exists(target)) {
      toFile(target);
    } else if (Files.exists(DESCRIPTORS) && Files.isSameFile(target.toAbsolutePath().getParent(), DESCRIPTORS)) {
      toDescriptor(target);
    } else if (!Files.isRegularFile(target)) {
      appendTo(target);
    } else if (Files.isSymbolicLink(target)) { // One link at a time, because /dev/stdout leads through a descriptor.
      toNamed(target.resolveSibling(Files.readSymbolicLink(target)));
    } else {
      toFile(target);
    }
  }

  /** A descriptor that is open only for reading may be one of the JVM's own files. */
  private void toDescriptor(Path descriptor) throws IOException, InterruptedException {
    requireWritable(descriptor);
    switch (descriptor.getFileName().toString()) {
      case "1" -> toPipe(new FileOutputStream(FileDescriptor.out));
      case "2" -> toPipe(new FileOutputStream(FileDescriptor.err));
      default -> appendTo(descriptor);
    }
  }

  private void appendTo(Path target) throws IOException, InterruptedException {
    try (OutputStream out = ParallelTasks.interruptibly(() -> new FileOutputStream(target.toFile(), true))) {
      toPipe(out);
    }
  }

  /** Also looks at the mode, because root may write any file. */
  private static void requireWritable(Path target) throws IOException {
    String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(target, LinkOption.NOFOLLOW_LINKS));
    if (!mode.contains("w") || !Files.isWritable(target)) {
      throw new FileSystemException(target.toString(), null, "it is write-protected");
    }
  }

  /** The file gets its name only when it is whole and durable. It replaces a link with that name, and does not follow it. */
  void toFile(Path target) throws IOException, InterruptedException {
    TargetFolder.create(target.toAbsolutePath().getParent());
    Path partial = target.resolveSibling(".flotilla-" + UUID.randomUUID() + ".partial");
    try (FileOutputStream out = new FileOutputStream(Files.createFile(partial).toFile())) {
      if (Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
        requireWritable(target);
        Files.setPosixFilePermissions(partial, Files.getPosixFilePermissions(target));
      }
      read(bytes -> write(out, bytes, target));
      out.getFD().sync();
      Files.setLastModifiedTime(partial, FileTime.from(object.modified()));
      DurableFiles.rename(partial, target);
    } catch (AccessDeniedException _) {
      throw new AccessDeniedException(target.toString());
    } catch (FileSystemException refused) {
      throw new FileSystemException(target.toString(), null, refused.getReason());
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  private static void write(OutputStream out, byte[] bytes, Path target) throws IOException {
    try {
      out.write(bytes);
    } catch (IOException e) {
      throw new IOException("cannot write %s: %s".formatted(Printable.line(target.toString()), e.getMessage()), e);
    }
  }

  private void toPipe(OutputStream out) throws IOException, InterruptedException {
    read(bytes -> ParallelTasks.interruptibly(() -> {
      out.write(bytes);
      return null;
    }));
  }

  private void read(Sink sink) throws IOException, InterruptedException {
    MessageDigest md5 = RequestSigner.newMd5();
    boolean isEtagMd5 = object.size() > 0 && object.etag().matches("[0-9a-f]{32}");
    for (long from = 0; from < object.size(); from += RANGE_BYTES) {
      int length = (int) Math.min(RANGE_BYTES, object.size() - from);
      StoreResponse range = store.read(object, from, length);
      if (range.body().length != length) {
        throw new UnreadableObject("%s: the server sent %s bytes instead of %s".formatted(object.url(), range.body().length, length));
      }
      isEtagMd5 &= range.headers().firstValue("x-amz-server-side-encryption").isEmpty();
      if (isEtagMd5) {
        md5.update(range.body());
      }
      sink.write(range.body());
      progress.accept(length);
    }
    if (isEtagMd5 && !HexFormat.of().formatHex(md5.digest()).equals(object.etag())) {
      throw new UnreadableObject(object.url() + ": the received bytes are damaged, because their MD5 differs from the ETag");
    }
  }
}
