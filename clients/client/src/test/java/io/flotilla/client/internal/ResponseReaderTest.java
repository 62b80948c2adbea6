package io.flotilla.client.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseReaderTest {
  private static final List<String> DAMAGE = List.of("", "\r", "\n", " ", ":", "-", "9", "f", "\u00ff", "99999999999999999999");

  private final Random random = new Random(1);

  @Test
  void responsesArriveWholeHoweverTheirBytesAreSplit() throws IOException {
    for (int run = 0; run < 2000; run++) {
      String first = body();
      String second = body();
      ResponseReader reader = readerOf(response(first) + "HTTP/1.0 404 Not Found\r\n\r\n" + second);

      assertThat(List.of(read(reader), read(reader))).containsExactly("200 [a,b] " + first, "404 [] " + second);
    }
  }

  @Test
  void aResponseThatIsCutOffIsNeverComplete() {
    for (int run = 0; run < 2000; run++) {
      String whole = response(body());
      ResponseReader reader = readerOf(whole.substring(0, random.nextInt(whole.length())));

      assertThatThrownBy(() -> read(reader)).isInstanceOf(EOFException.class);
    }
  }

  @Test
  void damageCausesNothingButAnIoException() {
    int refused = 0;
    for (int run = 0; run < 5000; run++) {
      StringBuilder text = new StringBuilder(response(body()));
      int at = random.nextInt(text.length());
      try {
        read(readerOf(text.replace(at, at + 1, DAMAGE.get(random.nextInt(DAMAGE.size()))).toString()));
      } catch (IOException e) {
        refused++;
      }
    }
    assertThat(refused).isBetween(500, 4500);
  }

  @ParameterizedTest
  @CsvSource({"HTTP/1.1 200 OK|Content-Length: 1||x, true", "HTTP/1.1 204||, true", "HTTP/1.1 200 OK|Content-Length: 1||xy, false",
      "HTTP/1.1 200 OK|Content-Length: 0|Connection: Close||, false", "HTTP/1.0 200 OK|Content-Length: 0||, false", "HTTP/1.1 200 OK||x, false"})
  void aConnectionIsUsedAgainOnlyAfterAnExactEnd(String response, boolean keepsAlive) throws IOException {
    ResponseReader reader = new ResponseReader(new ByteArrayInputStream(response.replace("|", "\r\n").getBytes(ISO_8859_1)));

    assertThat(reader.readBody(reader.readHead(), (bytes, offset, length) -> {})).isEqualTo(keepsAlive);
  }

  @Test
  void anEndlessHeadIsRefused() {
    assertThatThrownBy(readerOf("HTTP/1.1 200 OK\r\n" + "a: b\r\n".repeat(20_000))::readHead).hasMessageContaining("64 KiB");
  }

  private String body() {
    return "x\r\n0\r\n\r\n".repeat(random.nextInt(5));
  }

  private String response(String body) {
    StringBuilder text = new StringBuilder(random.nextBoolean() ? "" : "HTTP/1.1 100 Continue\r\n\r\n");
    text.append("HTTP/1.1 200 OK\r\nX: a\r\nx:b \r\n");
    if (random.nextBoolean()) {
      return text + "content-LENGTH: " + body.length() + "\r\n\r\n" + body;
    }
    text.append("Transfer-Encoding: chunked\r\n\r\n");
    for (int from = 0; from < body.length(); ) {
      int length = 1 + random.nextInt(body.length() - from);
      text.append(Integer.toHexString(length)).append(random.nextBoolean() ? "" : ";a=b").append("\r\n");
      text.append(body, from, from + length).append("\r\n");
      from += length;
    }
    return text + "0\r\n" + (random.nextBoolean() ? "" : "Trailer: 1\r\n") + "\r\n";
  }

  private ResponseReader readerOf(String text) {
    return new ResponseReader(new ByteArrayInputStream(text.getBytes(ISO_8859_1)) {
      @Override
      public synchronized int read(byte[] bytes, int offset, int length) {
        return super.read(bytes, offset, Math.min(length, 1 + random.nextInt(random.nextBoolean() ? 3 : 200)));
      }
    });
  }

  private static String read(ResponseReader reader) throws IOException {
    Head head = reader.readHead();
    StringBuilder body = new StringBuilder();
    reader.readBody(head, (bytes, offset, length) -> body.append(new String(bytes, offset, length, ISO_8859_1)));
    return head.status() + " [" + head.header("x").orElse("") + "] " + body;
  }
}
