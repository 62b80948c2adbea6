package io.flotilla.cli.table;

import io.flotilla.text.Printable;
import io.flotilla.text.RawText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * An argument such as {@code page:html=<b>}. The column ends at the first equals sign.
 *
 * @param value may have any bytes, as {@link RawText} writes them
 */
record ColumnValue(String column, String value) {
  static final class Converter implements ITypeConverter<ColumnValue> {
    @Override
    public ColumnValue convert(String text) {
      String[] parts = text.split("=", 2);
      if (parts.length < 2 || !parts[0].contains(":") || !RawText.isUtf8(parts[0])) {
        throw new TypeConversionException("'%s': must be FAMILY:QUALIFIER=VALUE, with a column in UTF-8"
            .formatted(Printable.line(text)));
      }
      return new ColumnValue(parts[0], parts[1]);
    }
  }
}
