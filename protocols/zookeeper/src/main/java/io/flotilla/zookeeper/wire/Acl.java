package io.flotilla.zookeeper.wire;

import java.util.List;

/**
 * One entry of a znode's access control list.
 *
 * @param permissions a sum of the constants of this class
 */
public record Acl(int permissions, Identity identity) {
  public static final int READ = 1;
  public static final int WRITE = 2;
  public static final int CREATE = 4;
  public static final int DELETE = 8;
  public static final int ADMIN = 16;
  public static final int ALL = READ | WRITE | CREATE | DELETE | ADMIN;

  /** Allows every client everything. */
  public static final List<Acl> OPEN = List.of(new Acl(ALL, Identity.ANYONE));

  private static final int OPEN_BYTES = sumOfSizes(OPEN);

  /** The size of a list on the wire. */
  public static int sizeBytes(List<Acl> acl) {
    return acl.equals(OPEN) ? OPEN_BYTES : sumOfSizes(acl);
  }

  private static int sumOfSizes(List<Acl> acl) {
    int bytes = 0;
    for (Acl entry : acl) {
      bytes += Integer.BYTES + entry.identity.sizeBytes();
    }
    return bytes;
  }
}
