package io.flotilla.codec;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A value of a sealed interface is encoded as the simple name of its record, followed by that record. */
final class SealedForm extends TypeForm {
  private record Case(byte[] name, TypeForm form, int level) {}

  private final Class<?> type;
  private final Map<Class<?>, Case> byClass;
  private final Map<String, Case> byName;

  SealedForm(Class<?> type, Function<Type, TypeForm> formOf) {
    this.type = type;
    byClass = records(type).distinct().collect(Collectors.toMap(record -> record,
        record -> new Case(record.getSimpleName().getBytes(StandardCharsets.UTF_8), formOf.apply(record), levelOf(record))));
    byName = byClass.keySet().stream().collect(Collectors.toMap(Class::getSimpleName, byClass::get));
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed() ? Arrays.stream(type.getPermittedSubclasses()).flatMap(SealedForm::records) : Stream.of(type);
  }

  private static int levelOf(Class<?> record) {
    return record.isAnnotationPresent(Since.class) ? record.getAnnotation(Since.class).value() : Level.FIRST;
  }

  @Override
  public void write(ByteWriter out, Object value) {
    Case found = byClass.get(value.getClass());
    found.form.write(out.writeBytes(found.name), value);
  }

  @Override
  public Object read(ByteReader in) throws MalformedException {
    String name = ValueForm.readText(in);
    Case found = byName.get(name);
    if (found == null || found.level() > in.level()) {
      throw Forms.unknown(type, name); // The message may become a reply, so it must equal that of an older replica.
    }
    return found.form.read(in);
  }
}
