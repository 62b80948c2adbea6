package io.flotilla.http.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.ProtocolSettings;
import io.flotilla.http.RefusedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the parser makes of some bytes does not depend on the places at which the network has split them. */
class RequestParserTest {
  private static final ProtocolSettings LIMITS = new ProtocolSettings(Duration.ZERO, 1, 0, 0, 300, 6, 20, 40, "");
  private static final int MAX_CHUNK_BYTES = 100;
  private static final List<String> DAMAGE = List.of("\r", "\n", "\r\n", " ", "\t", "\0", ":", ";", "%", "0", "f", "-", "\u00e4", "x".repeat(400),
      "Content-Length: 3\r\n", "Transfer-Encoding: chunked\r\n", "Host: b\r\n");

  /** A valid request, and how {@link #parse} shows it. */
  private record Sample(String text, String shown) {}

  private final Random random = new Random(1);

  @Test
  void validRequestsArriveWholeAndInOrder() {
    for (int run = 0; run < 300; run++) {
      List<Sample> samples = Stream.generate(this::sample).limit(1 + random.nextInt(3)).toList();
      String text = samples.stream().map(Sample::text).collect(Collectors.joining());

      for (IntSupplier sizes : waysToSplit()) {
        assertThat(parse(text, sizes)).as(text).isEqualTo(samples.stream().map(Sample::shown).toList());
      }
    }
  }

  @Test
  void damagedRequestsHaveTheSameResultHoweverTheyAreSplit() {
    int refused = 0;
    for (int run = 0; run < 1500; run++) {
      String text = damaged(sample().text + sample().text);
      List<String> atOnce = parse(text, text::length);

      for (IntSupplier sizes : waysToSplit()) {
        assertThat(parse(text, sizes)).as(text).isEqualTo(atOnce);
      }
      refused += !atOnce.isEmpty() && atOnce.getLast().startsWith("refused") ? 1 : 0;
    }
    assertThat(refused).isBetween(300, 1350);
  }

  private List<IntSupplier> waysToSplit() {
    return List.of(() -> 1, () -> 1 + random.nextInt(8), () -> 1 + random.nextInt(200));
  }

  private Sample sample() {
    String line = pick("PUT", "POST", "GET") + " /v1/kv/" + pick("a", "a%2Fb", "a/b?x=1&y", "k".repeat(293));
    String end = pick("\r\n", "\r\n", "\n");
    String head = pick("", "", "\r\n") + line + " HTTP/1.1" + end + "Host: Node:80" + end + pick("", "X-Y: a b" + end);
    String body = Stream.generate(() -> pick("x", "\r\n", "0\r\n\r\n", "GET / HTTP/1.1\r\n")).limit(random.nextInt(6)).collect(Collectors.joining());
    String rest = random.nextBoolean() ? "Content-Length: " + body.length() + end + end + body
        : "Transfer-Encoding: chunked" + end + end + inChunks(body);
    return new Sample(head + rest, line + " node " + body);
  }

  private String inChunks(String body) {
    StringBuilder chunks = new StringBuilder();
    for (int from = 0; from < body.length(); ) {
      int length = 1 + random.nextInt(body.length() - from);
      chunks.append(Integer.toHexString(length)).append(pick("", ";a=b")).append("\r\n").append(body, from, from + length).append("\r\n");
      from += length;
    }
    return chunks + "0\r\n" + pick("", "Face: 1\r\n") + "\r\n";
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String damaged(String valid) {
    StringBuilder text = new StringBuilder(valid);
    for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
      int at = random.nextInt(text.length());
      text.replace(at, at + random.nextInt(2), random.nextInt(5) == 0 ? "" : DAMAGE.get(random.nextInt(DAMAGE.size())));
    }
    return text.toString();
  }

  /** The complete requests, and then the refusal if there is one. Also checks that all buffers are released. */
  private static List<String> parse(String text, IntSupplier sizes) {
    List<ByteBuf> buffers = new ArrayList<>();
    Receiver receiver = new Receiver();
    try (RequestParser parser = new RequestParser(LIMITS, MAX_CHUNK_BYTES)) {
      for (int from = 0; from < text.length(); from += buffers.getLast().writerIndex()) {
        buffers.add(Unpooled.wrappedBuffer(text.substring(from, Math.min(text.length(), from + sizes.getAsInt())).getBytes(ISO_8859_1)));
        parser.add(buffers.getLast());
        receiver.takeFrom(parser);
        parser.shrink();
      }
    } catch (RefusedException refused) {
      receiver.requests.add("refused with " + refused.problem().kind().status);
    } catch (IOException malformed) {
      receiver.requests.add("refused in the body");
    }
    assertThat(buffers).allMatch(buffer -> buffer.refCnt() == 0);
    return receiver.requests;
  }

  private static final class Receiver {
    final List<String> requests = new ArrayList<>();
    private final StringBuilder current = new StringBuilder();

    void takeFrom(RequestParser parser) throws IOException {
      while (parser.isInsideBody() || begin(parser.nextHead())) {
        parser.readBody(bytes -> current.append(ISO_8859_1.decode(bytes)));
        if (parser.isInsideBody()) {
          return;
        }
        requests.add(current.toString());
        current.setLength(0);
      }
    }

    private boolean begin(Optional<RequestParser.Head> next) {
      next.ifPresent(head -> {
        HttpRequest message = head.message();
        current.append(message.method()).append(' ').append(message.uri()).append(' ').append(head.host()).append(' ');
      });
      return next.isPresent();
    }
  }
}
