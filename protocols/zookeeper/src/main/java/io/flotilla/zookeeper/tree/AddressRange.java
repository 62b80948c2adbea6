package io.flotilla.zookeeper.tree;

import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The id of the scheme {@code ip}: an address, or a range such as {@code 10.0.0.0/8}. Host names are never resolved. */
public record AddressRange(byte[] address, int prefixBits) {
  /** As in ZooKeeper, an IPv6 address has no dotted end. */
  private static final Pattern FORM =
      Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3}){3}|(?:\\p{XDigit}{0,4}:){2,8}\\p{XDigit}{0,4})(?:/(\\d{1,3}))?");
  private static final int IPV6_BYTES = 16;

  public static Optional<AddressRange> parse(String id) {
    Matcher form = FORM.matcher(id);
    if (!form.matches()) {
      return Optional.empty();
    }
    try {
      byte[] address = bytesOf(form.group(1));
      int allBits = address.length * Byte.SIZE;
      int prefixBits = form.group(2) == null ? allBits : Integer.parseInt(form.group(2));
      return prefixBits <= allBits ? Optional.of(new AddressRange(address, prefixBits)) : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** The JDK turns {@code ::ffff:7f00:1} into an IPv4 address. In ZooKeeper, such an entry grants an IPv4 client nothing. */
  private static byte[] bytesOf(String literal) {
    byte[] bytes = InetAddress.ofLiteral(literal).getAddress();
    boolean isMapped = literal.contains(":") && bytes.length < IPV6_BYTES;
    return isMapped ? ByteBuffer.allocate(IPV6_BYTES).putLong(0).putInt(0xFFFF).put(bytes).array() : bytes;
  }

  /** False if either text is malformed. */
  static boolean contains(String range, String address) {
    return parse(range).flatMap(known -> parse(address).map(known::contains)).orElse(false);
  }

  private boolean contains(AddressRange single) {
    return address.length == single.address.length && prefixOf(address).equals(prefixOf(single.address));
  }

  private BigInteger prefixOf(byte[] bytes) {
    return new BigInteger(1, bytes).shiftRight(bytes.length * Byte.SIZE - prefixBits);
  }
}
