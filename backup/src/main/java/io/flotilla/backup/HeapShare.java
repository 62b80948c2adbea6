package io.flotilla.backup;

/** The most that one line, entry or value of an input may have. Parsing it takes several copies, which must all fit into the heap. */
public final class HeapShare {
  private static final int COPIES = 12;

  public static final int BYTES = (int) Math.min(Lines.MAX_BYTES, Runtime.getRuntime().maxMemory() / COPIES);

  private HeapShare() {}

  /** The reason of a refusal. */
  public static String excess() {
    return "too long: must have at most %s MiB".formatted(BYTES >> 20)
        + (BYTES < Lines.MAX_BYTES ? " with this heap. JDK_JAVA_OPTIONS=-Xmx2g raises the limit" : "");
  }
}
