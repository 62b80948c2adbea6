package io.flotilla.http;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** A valid HTTP request whose head has arrived. */
public interface Request {
  String method();

  /** The path and the query, exactly as received. */
  String target();

  /** The name or the address by which the client has reached the node: in lower case, and without the port. */
  String host();

  /** The first value of a header. The case of the name does not matter. */
  Optional<String> header(String name);

  /** The values of all lines of a header. */
  List<String> headers(String name);

  RequestBody body();

  CallMemory memory();

  RequestReport report();

  ClientConnection connection();

  InetAddress clientAddress();

  /** Empty without TLS. The handshake has checked the client's certificate, if there is one. */
  Optional<SSLSession> tlsSession();
}
