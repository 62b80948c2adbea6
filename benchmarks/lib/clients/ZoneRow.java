import module java.base;

/** A row of {@code benchmarks/zones}. Its load connects, writes its data, and calls {@link ZoneRun#repeat}. */
record ZoneRow(String name, String title, Load load) {
  static final int VALUE_BYTES = 256;
  static final int GETS = 8;
  static final int LIST_KEYS = 10_000;
  static final int LIST_VALUE_BYTES = 1000;
  static final int PAGE_KEYS = 500;
  static final int FILL_BATCH = 100;
  static final int BULK_PUTS = 64;
  static final int BULK_VALUE_BYTES = 100_000;

  interface Load {
    void play(ZoneRun run) throws Exception;
  }

  static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    ThreadLocalRandom.current().nextBytes(bytes);
    return bytes;
  }

  /** The keys have the same length, so their order is that of the numbers. */
  static String key(String folder, int number) {
    return folder + "/" + (LIST_KEYS + number);
  }

  static void expect(String subject, Object expected, Object actual) {
    if (!Objects.deepEquals(expected, actual)) {
      throw new IllegalStateException("%s is %s, but must be %s".formatted(subject, actual, expected));
    }
  }
}
