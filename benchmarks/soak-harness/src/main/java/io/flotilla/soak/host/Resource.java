package io.flotilla.soak.host;

/** Something that a node could leak. */
public enum Resource {
  LIVE_HEAP("live heap", "MiB"),
  DIRECT_MEMORY("direct memory", "MiB"),
  /** Without the heap, which is resident in full from the start. */
  RESIDENT_MEMORY("resident memory", "MiB"),
  THREADS("threads", ""),
  OPEN_FILES("open files", ""),
  DISK("disk use", "MiB");

  private final String title;
  private final String unit;

  Resource(String title, String unit) {
    this.title = title;
    this.unit = unit;
  }

  public String title() {
    return title;
  }

  /** Empty for a count. */
  public String unit() {
    return unit;
  }
}
