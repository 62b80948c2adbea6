package io.flotilla.cluster;

/** The group that replicates the registry. Its id is here, so that the clients of groups need not depend on the registry. */
public final class MetaGroup {
  public static final String ID = "meta";

  private MetaGroup() {}
}
