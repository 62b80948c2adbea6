package io.flotilla.cli.backup;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.contents.Parts;
import io.flotilla.text.Printable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a value of {@code --without}. Only the cluster or the backup knows the parts of an application. */
final class PartName implements ITypeConverter<String> {
  @Override
  public String convert(String name) {
    if (!BackupHeader.isNameOfPart(name)) {
      throw new TypeConversionException("'%s': must be %s".formatted(Printable.line(name), Parts.HELP));
    }
    return name;
  }
}
