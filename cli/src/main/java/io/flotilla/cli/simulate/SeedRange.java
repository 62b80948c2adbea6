package io.flotilla.cli.simulate;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A range of seeds, both ends included: {@code 1..100}, or {@code 7}. */
public record SeedRange(long from, long to) {
  /** More seeds than anyone needs, and few enough that seeds times scenarios fits into a {@code long}. */
  private static final long MOST = 1_000_000_000;

  public long count() {
    return to - from + 1;
  }

  /** Reads a range from the command line. */
  static final class Parser implements ITypeConverter<SeedRange> {
    @Override
    public SeedRange convert(String text) {
      if (text.matches("-?\\d{1,18}(\\.\\.-?\\d{1,18})?")) {
        String[] ends = text.split("\\.\\.", 2);
        SeedRange range = new SeedRange(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
        if (range.count() >= 1 && range.count() <= MOST) {
          return range;
        }
      }
      throw new TypeConversionException("'%s': must be FROM..TO, such as 1..100, with 1 to %d seeds".formatted(text, MOST));
    }
  }
}
