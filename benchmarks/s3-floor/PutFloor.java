import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;

/**
 * Prints the least processor time of a PUT in milliseconds: one MD5, and for each of three copies one CRC-32C and one
 * synced write. It has no sockets. The arguments are a folder and the object's size in MiB.
 */
final class PutFloor {
  private static final int COPIES = 3;
  private static final int ROUNDS = 11;
  private static final int BUFFER_BYTES = 256 << 10;

  private PutFloor() {}

  static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    Path folder = Files.createTempDirectory(Path.of(arguments[0]), "floor");
    long[] nanos = new long[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      long startNanos = system.getProcessCpuTime();
      put(folder, round, Long.parseLong(arguments[1]) << 20);
      nanos[round] = system.getProcessCpuTime() - startNanos;
    }
    for (int file = 0; file < ROUNDS * COPIES; file++) {
      Files.delete(folder.resolve(Integer.toString(file)));
    }
    Files.delete(folder);
    Arrays.sort(nanos);
    System.out.println(nanos[ROUNDS / 2] / 1_000_000);
  }

  private static void put(Path folder, int round, long sizeBytes) throws IOException, NoSuchAlgorithmException {
    byte[] bytes = new byte[BUFFER_BYTES];
    new Random(round).nextBytes(bytes);
    MessageDigest md5 = MessageDigest.getInstance("MD5");
    for (long done = 0; done < sizeBytes; done += BUFFER_BYTES) {
      md5.update(bytes);
    }
    ByteBuffer direct = ByteBuffer.allocateDirect(BUFFER_BYTES).put(bytes).put(0, md5.digest());
    for (int copy = 0; copy < COPIES; copy++) {
      Path path = folder.resolve(Integer.toString(round * COPIES + copy));
      try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
        for (long done = 0; done < sizeBytes; done += BUFFER_BYTES) {
          CRC32C checksum = new CRC32C();
          checksum.update(direct.clear());
          file.write(direct.clear().putInt(0, (int) checksum.getValue()));
        }
        file.force(false);
      }
    }
  }
}
