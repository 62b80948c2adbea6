package io.flotilla.cli.table;

import io.flotilla.text.Printable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** An argument such as {@code page:html=<b>}. The column ends at the first equals sign. */
record ColumnValue(String column, String value) {
  static final class Converter implements ITypeConverter<ColumnValue> {
    @Override
    public ColumnValue convert(String text) {
      String[] parts = text.split("=", 2);
      if (parts.length < 2 || !parts[0].contains(":")) {
        throw new TypeConversionException("'%s': must be FAMILY:QUALIFIER=VALUE".formatted(Printable.line(text)));
      }
      return new ColumnValue(parts[0], parts[1]);
    }
  }
}
