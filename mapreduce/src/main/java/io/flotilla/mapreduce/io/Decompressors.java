package io.flotilla.mapreduce.io;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import io.flotilla.os.LibraryFolder;
import io.flotilla.text.FileKind;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.codec.binary.Hex;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.lang3.ArrayUtils;
import org.tukaani.xz.XZInputStream;

/** Opens compressed streams. Each reads all members of its file, and fails if the file ends within one. */
final class Decompressors {
  /** One class of each jar that this class needs, directly or through Commons Compress. */
  static final List<Class<?>> LIBRARIES =
      List.of(GzipCompressorInputStream.class, IOUtils.class, ArrayUtils.class, Hex.class, XZInputStream.class, Native.class);

  /** The dictionary is on the heap. {@code xz -9} needs 65 MiB. */
  private static final int XZ_MEMORY_KIB = 72 * 1024;
  private static final int BUFFER_BYTES = 64 * 1024;

  private Decompressors() {}

  /** {@code scratch} is a folder for zstd's native library, if the folder of temporary files allows no programs. */
  static InputStream open(FileKind.Compression compression, InputStream compressed, Path scratch) throws IOException {
    InputStream in = new BufferedInputStream(compressed, BUFFER_BYTES);
    return switch (compression) {
      case GZIP -> GzipCompressorInputStream.builder().setInputStream(in).setDecompressConcatenated(true).get();
      case BZIP2 -> new BZip2CompressorInputStream(in, true);
      case XZ -> new XZInputStream(in, XZ_MEMORY_KIB);
      case ZSTD -> zstd(in, scratch);
    };
  }

  private static synchronized InputStream zstd(InputStream in, Path scratch) throws IOException {
    if (!Native.isLoaded()) {
      try (LibraryFolder folder = LibraryFolder.create(scratch)) {
        Native.load(folder.path().toFile());
      } catch (UnsatisfiedLinkError e) {
        throw new IOException("cannot load zstd's native library: " + e.getMessage(), e);
      }
    }
    return new ZstdInputStreamNoFinalizer(in);
  }
}
