package io.flotilla.cli.files;

/** The sizes of an upload's parts. Cloudflare's R2 needs equal ones, and every store takes at most 10,000. */
record PartSizes(int firstBytes, boolean grows) {
  static final int MIN_MIB = 8;
  static final int MAX_MIB = 1024;
  static final int MAX_PARTS = 10_000;

  /** A pipe's length is unknown. Its parts are equal for the first 10 GiB, and then grow enough for 1 TiB. */
  static final PartSizes OF_PIPE = new PartSizes(MIN_MIB << 20, true);

  private static final int EQUAL_PARTS = 1_300;
  private static final int PARTS_OF_EACH_SIZE = 300;

  static PartSizes ofMib(int mib) {
    return new PartSizes(mib << 20, false);
  }

  static PartSizes ofFile(long sizeBytes) {
    return ofMib(Math.clamp(Math.ceilDiv(sizeBytes, (long) MAX_PARTS << 20), MIN_MIB, MAX_MIB));
  }

  /** The first part has the number 1. */
  int bytesOf(int number) {
    return grows && number > EQUAL_PARTS ? firstBytes * (1 + Math.ceilDiv(number - EQUAL_PARTS, PARTS_OF_EACH_SIZE)) : firstBytes;
  }
}
