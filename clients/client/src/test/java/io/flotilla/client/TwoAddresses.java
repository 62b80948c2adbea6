package io.flotilla.client;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/** In the tests of this module, each name that ends with {@code .test} has two loopback addresses. The usual one is second. */
public final class TwoAddresses extends InetAddressResolverProvider {
  private static final InetAddress FIRST = InetAddress.ofLiteral("127.0.0.2");

  /** Skips the test on a machine that lacks the address, as macOS does. */
  static InetAddress first() {
    try (ServerSocket trial = new ServerSocket(0, 1, FIRST)) {
      return trial.getInetAddress();
    } catch (IOException e) {
      return abort("needs the address " + FIRST.getHostAddress());
    }
  }

  @Override
  public InetAddressResolver get(Configuration configuration) {
    InetAddressResolver usual = configuration.builtinResolver();
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
        return host.endsWith(".test") ? Stream.of(FIRST, FakeNode.LOOPBACK) : usual.lookupByName(host, policy);
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        return usual.lookupByAddress(address);
      }
    };
  }

  @Override
  public String name() {
    return "two addresses";
  }
}
