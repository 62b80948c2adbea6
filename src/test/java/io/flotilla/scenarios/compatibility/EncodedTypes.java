package io.flotilla.scenarios.compatibility;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import io.flotilla.codec.RecordCodec;
import io.flotilla.persistence.kryo.RecordModule;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** Finds the encoded types in the compiled code, so that a new one cannot be forgotten. */
final class EncodedTypes {
  /**
   * These never reach another version. A node starts its children from its own jars. A salvage deletes its spool.
   */
  private static final Set<String> LOCAL = Set.of("ChildMessage", "Spool.Entry");

  private EncodedTypes() {}

  /** The types in all calls of {@link RecordCodec#of}. Those of Kryo modules are found by their registrations. */
  static List<Class<?>> ofCodecs() {
    return ProductClasses.ALL.get(RecordCodec.class).getAccessesToSelf().stream()
        .filter(call -> call.getName().equals("of") && !call.getOriginOwner().isEquivalentTo(RecordModule.class))
        .<Class<?>>map(EncodedTypes::argumentOf).filter(type -> !LOCAL.contains(TypeNames.of(type)))
        .distinct().sorted(Comparator.comparing(TypeNames::of)).toList();
  }

  private static Class<?> argumentOf(JavaAccess<?> call) {
    List<ReferencedClassObject> literals = call.getOrigin().getReferencedClassObjects().stream()
        .filter(literal -> literal.getLineNumber() == call.getLineNumber()).toList();
    if (literals.size() != 1) {
      throw new AssertionError("The type of the codec at %s is unclear. Write RecordCodec.of(Name.class) on one line."
          .formatted(call.getSourceCodeLocation()));
    }
    return literals.getFirst().getValue().reflect();
  }

  /** These types and all records, enums and sealed interfaces within them, in the order of their names. */
  static List<Class<?>> within(Collection<Class<?>> roots) {
    SortedMap<String, Class<?>> found = new TreeMap<>();
    roots.forEach(root -> collect(root, found));
    return List.copyOf(found.values());
  }

  private static void collect(Type type, SortedMap<String, Class<?>> found) {
    if (type instanceof ParameterizedType generic && generic.getRawType() != ActorRef.class) {
      Arrays.stream(generic.getActualTypeArguments()).forEach(argument -> collect(argument, found));
    } else if (type instanceof Class<?> ours && ours.getName().startsWith("io.flotilla.") && isNew(ours, found)) {
      if (ours.isRecord()) {
        Arrays.stream(ours.getRecordComponents()).forEach(component -> collect(component.getGenericType(), found));
      } else {
        casesOf(ours).forEach(leaf -> collect(leaf, found));
      }
    }
  }

  private static boolean isNew(Class<?> type, SortedMap<String, Class<?>> found) {
    Class<?> earlier = found.putIfAbsent(TypeNames.of(type), type);
    if (earlier != null && earlier != type) {
      throw new AssertionError("%s and %s are both encoded, and have the same name in formats.txt. Rename the new one."
          .formatted(earlier.getName(), type.getName()));
    }
    return earlier == null;
  }

  /** The classes that implement a sealed interface, also through other sealed interfaces. Empty for all other types. */
  static List<Class<?>> casesOf(Class<?> type) {
    if (!type.isSealed() || type.isEnum()) {
      return List.of();
    }
    return Arrays.stream(type.getPermittedSubclasses())
        .flatMap(permitted -> casesOf(permitted).isEmpty() ? Stream.of(permitted) : casesOf(permitted).stream())
        .distinct().sorted(Comparator.comparing(TypeNames::of)).toList();
  }
}
