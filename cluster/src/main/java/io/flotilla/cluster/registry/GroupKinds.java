package io.flotilla.cluster.registry;

import io.flotilla.codec.Level;
import java.util.regex.Pattern;

/**
 * The kind of a group, which decides its state machine. The kind is a part of the group's id, so no record stores it.
 *
 * <p>{@code meta} is a kind of its own. An id such as {@code counter_1} has the kind before its underscore. All other
 * groups store keys, because an operator's ids have no underscore.
 */
public final class GroupKinds {
  /** The kind of the groups that serve shards. */
  public static final String KV = "kv";
  /** The rule of {@link #isOfService}, for error messages. */
  public static final String SERVICE_ID_RULE = "a kind other than kv and meta, an underscore and a number, such as counter_1";

  /** The level that introduced the groups of services. */
  private static final int SERVICE_LEVEL = 2;

  private static final Pattern SERVICE_ID = Pattern.compile("(?!kv_|meta_)[a-z][a-z0-9-]{0,26}_[0-9]{1,4}");

  private GroupKinds() {}

  public static String of(String groupId) {
    if (groupId.equals(Registry.META)) {
      return Registry.META;
    }
    int underscore = groupId.indexOf('_');
    return underscore < 0 ? KV : groupId.substring(0, underscore);
  }

  public static boolean isKv(String groupId) {
    return of(groupId).equals(KV);
  }

  /** Whether the id has the form of a group that a service creates for itself. */
  public static boolean isOfService(String groupId) {
    return !isKv(groupId) && SERVICE_ID.matcher(groupId).matches();
  }

  /** The id of the first group of a service's kind. */
  public static String firstGroupOf(String kind) {
    return kind + "_1";
  }

  /** The level of the group's first entry. No older program runs a service's group, so that one need not be raised first. */
  public static int firstLevelOf(String groupId) {
    return isOfService(groupId) ? SERVICE_LEVEL : Level.FIRST;
  }
}
