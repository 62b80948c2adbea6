package io.flotilla.scenarios.compatibility;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The names of encoded types. They have no package, because no package is stored, and so a type may move. Those of
 * etcd's store have a prefix, because the key-value store has many of the same names.
 */
final class TypeNames {
  /** The name of a sealed interface is not stored. These had another name when their lines were recorded. */
  private static final Map<String, String> FORMER =
      Map.of("NamespaceCommand", "TableCommand", "NamespaceQuery", "TableQuery", "NamespaceReply", "TableReply");

  private TypeNames() {}

  static String of(Type type) {
    return switch (type) {
      case ParameterizedType generic when generic.getRawType() == ActorRef.class -> "ActorRef";
      case ParameterizedType generic -> Arrays.stream(generic.getActualTypeArguments()).map(TypeNames::of)
          .collect(joining(", ", of(generic.getRawType()) + "<", ">"));
      case Class<?> nested when nested.isMemberClass() -> of(nested.getDeclaringClass()) + "." + nested.getSimpleName();
      case Class<?> ofEtcd when ofEtcd.getName().startsWith("io.flotilla.etcd.") -> "etcd." + ofEtcd.getSimpleName();
      case Class<?> plain -> FORMER.getOrDefault(plain.getSimpleName(), plain.getSimpleName());
      default -> type.getTypeName();
    };
  }

  /** The record's name with its components, as in its declaration. */
  static String withComponents(Class<?> record) {
    return Arrays.stream(record.getRecordComponents()).map(part -> of(part.getGenericType()) + " " + part.getName())
        .collect(joining(", ", of(record) + "(", ")"));
  }
}
