package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdException;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** Seeded messages are unpacked exactly, or refused if they are damaged. */
class GzipTest {
  @Test
  void aMessageIsUnpackedExactlyOrRefused() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      byte[] message = Long.toString(random.nextLong()).repeat(random.nextInt(100)).getBytes(UTF_8);
      ByteArrayOutputStream packed = new ByteArrayOutputStream();
      try (OutputStream out = new GZIPOutputStream(packed)) {
        out.write(message);
      }
      assertThat(Gzip.unpack(Unpooled.wrappedBuffer(packed.toByteArray()))).isEqualTo(message);

      byte[] damaged = packed.toByteArray();
      damaged[random.nextInt(damaged.length - 2)] = (byte) random.nextInt(); // The port refuses a huge size before it unpacks.
      try {
        assertThat(Gzip.unpack(Unpooled.wrappedBuffer(damaged))).isEqualTo(message);
      } catch (EtcdException refused) {
        assertThat(refused.error().code()).isEqualTo(Code.INTERNAL);
      }
    }
  }
}
