package io.flotilla.scenarios.compatibility;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;

/** The classes of all modules, without tests and the simulation. They are read once, because that takes seconds. */
final class ProductClasses {
  static final JavaClasses ALL = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
      .withImportOption(location -> !location.contains("/io/flotilla/simulation/")).importPackages("io.flotilla");

  private ProductClasses() {}

  /** The named classes that implement this interface and are not abstract, in the order of their names. */
  static <T> List<Class<? extends T>> implementing(Class<T> type) {
    return ALL.get(type).getAllSubclasses().stream().sorted(Comparator.comparing(JavaClass::getName))
        .<Class<? extends T>>map(found -> found.reflect().asSubclass(type))
        .filter(found -> !found.isAnonymousClass() && !Modifier.isAbstract(found.getModifiers())).toList();
  }
}
