package io.flotilla.mapreduce.io;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import io.flotilla.mapreduce.job.MapReduceSettings;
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

/**
 * Opens compressed streams. Each reads all members of its file, and fails if the file ends within one.
 *
 * @param scratch a folder for zstd's native library, if the folder of temporary files allows no programs
 * @param dictionaryKib how much of the heap xz may use
 */
record Decompressors(Path scratch, int dictionaryKib) {
  /** One class of each jar that this class needs, directly or through Commons Compress. */
  static final List<Class<?>> LIBRARIES =
      List.of(GzipCompressorInputStream.class, IOUtils.class, ArrayUtils.class, Hex.class, XZInputStream.class, Native.class);

  /** {@code xz -9} needs 65 MiB. */
  private static final long MIN_DICTIONARY_BYTES = 72 << 20;
  /** The largest that zstd writes. The window is outside the heap, and only its filled part counts towards the task's memory. */
  private static final int ZSTD_WINDOW_BITS = 31;
  private static final int BUFFER_BYTES = 64 * 1024;

  static Decompressors of(MapReduceSettings settings) {
    long dictionaryBytes = Math.clamp(settings.builtInHeapBytes() / 2, MIN_DICTIONARY_BYTES, Integer.MAX_VALUE);
    return new Decompressors(Path.of(settings.directory()), (int) (dictionaryBytes / 1024));
  }

  InputStream open(FileKind.Compression compression, InputStream compressed) throws IOException {
    BufferedInputStream in = new BufferedInputStream(compressed, BUFFER_BYTES);
    return switch (compression) {
      case GZIP -> new Members(in, GzipCompressorInputStream::new);
      case BZIP2 -> new Members(in, BZip2CompressorInputStream::new);
      case XZ -> new XZInputStream(in, dictionaryKib);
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
    return new ZstdInputStreamNoFinalizer(in).setLongMax(ZSTD_WINDOW_BITS);
  }
}
