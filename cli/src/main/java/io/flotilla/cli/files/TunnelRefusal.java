package io.flotilla.cli.files;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A proxy has refused to connect to the store, so the request was not sent. */
final class TunnelRefusal extends IOException {
  private static final long serialVersionUID = 1;
  private static final Pattern OF_JDK = Pattern.compile("Tunnel failed, got: (\\d{3})");

  TunnelRefusal(int status) {
    super(status == HttpURLConnection.HTTP_PROXY_AUTH
        ? "the proxy needs a valid user and password, as in http://USER:PASSWORD@HOST:PORT"
        : "the proxy refuses the connection with status " + status);
  }

  /** The JDK's client has no type for a refusal, only a message. Any other failure is returned unchanged. */
  static IOException recognize(IOException failure) {
    Matcher message = OF_JDK.matcher(String.valueOf(failure.getMessage()));
    return message.matches() ? new TunnelRefusal(Integer.parseInt(message.group(1))) : failure;
  }
}
