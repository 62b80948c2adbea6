package io.flotilla.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A plain socket, for requests that an HTTP client library would not send. Its answers must be as described. */
final class RawConnection implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final Pattern REQUEST_LINE = Pattern.compile("([A-Z]+) (\\S+) HTTP/");

  private final Socket socket;
  /** The latest request, without its body. Input that is not HTTP has no method. */
  private volatile ApiContract.Request request = new ApiContract.Request("", "/", "");

  /** A response. The header names are in lower case. */
  record Response(int status, Map<String, String> headers, String body) {}

  RawConnection(int port) {
    try {
      socket = new Socket(InetAddress.getLoopbackAddress(), port);
      socket.setSoTimeout(TIMEOUT_MILLIS);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  RawConnection send(String text) {
    Matcher line = REQUEST_LINE.matcher(text);
    if (line.lookingAt()) {
      request = new ApiContract.Request(line.group(1), line.group(2), "");
    }
    return send(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  RawConnection send(byte[] bytes) {
    try {
      socket.getOutputStream().write(bytes);
      socket.getOutputStream().flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return this;
  }

  /** Closes the output, so that the server knows that no more data will follow. */
  RawConnection endOutput() {
    try {
      socket.shutdownOutput();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return this;
  }

  Response receive() {
    try {
      InputStream in = socket.getInputStream();
      String statusLine = line(in);
      Map<String, String> headers = new TreeMap<>();
      for (String header = line(in); !header.isEmpty(); header = line(in)) {
        int colon = header.indexOf(':');
        headers.put(header.substring(0, colon).toLowerCase(Locale.ROOT), header.substring(colon + 1).strip());
      }
      byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
      int status = Integer.parseInt(statusLine.substring(9, 12));
      return checked(new Response(status, headers, new String(body, StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The next chunk of a streamed body, after {@link #receive} has returned its head. The last chunk is empty. */
  String receiveChunk() {
    try {
      InputStream in = socket.getInputStream();
      byte[] chunk = in.readNBytes(Integer.parseInt(line(in), 16));
      line(in);
      return new String(chunk, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Response checked(Response response) {
    if (response.status != 100) { // The answer follows after "100 Continue".
      Map<String, List<String>> headers = new TreeMap<>();
      response.headers.forEach((name, value) -> headers.put(name, List.of(value)));
      ApiContract.check(request,
          new ApiContract.Response(response.status, HttpHeaders.of(headers, (_, _) -> true), response.body));
    }
    return response;
  }

  /** Whether the server has closed the connection. Blocks until it closes the connection or sends data. */
  boolean isClosedByServer() {
    try {
      return socket.getInputStream().read() < 0;
    } catch (IOException e) {
      return true;
    }
  }

  private static String line(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int b = in.read(); b != '\n'; b = in.read()) {
      if (b < 0) {
        throw new IOException("closed after: " + line.toString(StandardCharsets.ISO_8859_1));
      }
      line.write(b);
    }
    return line.toString(StandardCharsets.ISO_8859_1).strip();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
