package io.flotilla.zookeeper.tree;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The id of the scheme {@code ip}: an address, or a range such as {@code 10.0.0.0/8}. Host names are never resolved. */
public record AddressRange(byte[] address, int prefixBits) {
  private static final Pattern FORM = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3}){3}|[0-9a-fA-F]{0,4}:[0-9a-fA-F:.]{1,44})(?:/(\\d{1,3}))?");

  public static Optional<AddressRange> parse(String id) {
    Matcher form = FORM.matcher(id);
    if (!form.matches()) {
      return Optional.empty();
    }
    try {
      byte[] address = InetAddress.ofLiteral(form.group(1)).getAddress();
      int allBits = address.length * Byte.SIZE;
      int prefixBits = form.group(2) == null ? allBits : Integer.parseInt(form.group(2));
      return prefixBits <= allBits ? Optional.of(new AddressRange(address, prefixBits)) : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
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
