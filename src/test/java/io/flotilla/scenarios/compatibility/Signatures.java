package io.flotilla.scenarios.compatibility;

import static java.util.stream.Collectors.joining;

import io.flotilla.codec.InternalApi;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one class offers, as lines of {@code api.txt}. Names leave out {@code io.flotilla} and the packages of the JDK.
 */
final class Signatures {
  private static final Pattern OUR_CLASS = Pattern.compile("io\\.flotilla\\.[\\w.$]*\\w");
  private static final Pattern OBVIOUS_PACKAGE = Pattern.compile("\\b(io\\.flotilla\\.|java\\.([a-z]+\\.)+)");
  private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");
  private static final Set<Type> IMPLIED_SUPERTYPES = Set.of(Object.class, Record.class);

  private final Class<?> type;
  private final Set<String> mentioned = new TreeSet<>();
  private final List<Offer> offers = new ArrayList<>();
  private final String name;
  private final String declaration;

  Signatures(Class<?> type) {
    this.type = type;
    this.name = text(type);
    this.declaration = "type %s%s %s".formatted(name, variables(type.getTypeParameters()), kind());
    addSupertypes(type);
    addCases();
    addMembers();
    Arrays.stream(type.getDeclaredClasses()).filter(nested -> Modifier.isPublic(nested.getModifiers()))
        .forEach(nested -> mentioned.add(nested.getName()));
    offers.sort(Comparator.comparing(Offer::subject));
    offers.addFirst(Offer.of(declaration));
  }

  /** The line of a class whose members are not offered. */
  static Offer nameOf(Class<?> type) {
    return Offer.of("name " + OBVIOUS_PACKAGE.matcher(type.getName()).replaceAll(""));
  }

  /** The full name of the class in a line that begins with {@code type} or {@code name}. */
  static String classIn(String subject) {
    return "io.flotilla." + subject.replaceFirst("^\\w+ ([^ <]+).*", "$1");
  }

  List<Offer> offers() {
    return offers;
  }

  /** The names of Flotilla's classes that are nested in this one, or that its signatures contain. */
  Set<String> mentioned() {
    return mentioned;
  }

  private String kind() {
    if (type.isRecord()) {
      return Arrays.stream(type.getRecordComponents()).map(part -> text(part.getGenericType()) + " " + part.getName())
          .collect(joining(", ", "record(", ")"));
    }
    if (type.isInterface()) {
      return "interface";
    }
    return type.isEnum() ? "enum" : "class";
  }

  private void addSupertypes(Class<?> subtype) {
    if (subtype.isEnum() || !isOurs(subtype)) {
      return;
    }
    Stream.concat(Stream.ofNullable(subtype.getGenericSuperclass()), Arrays.stream(subtype.getGenericInterfaces()))
        .filter(supertype -> !IMPLIED_SUPERTYPES.contains(supertype)).forEach(supertype -> add("extends", text(supertype)));
    Stream.concat(Stream.ofNullable(subtype.getSuperclass()), Arrays.stream(subtype.getInterfaces()))
        .forEach(this::addSupertypes);
  }

  private void addCases() {
    Stream<String> constants = Arrays.stream(Objects.requireNonNullElse(type.getEnumConstants(), new Object[0]))
        .map(constant -> ((Enum<?>) constant).name());
    Stream.concat(constants, EncodedTypes.casesOf(type).stream().map(this::text)).map(leaf -> subject("case", leaf))
        .forEach(leaf -> offers.add(OfferedClasses.mayGrow(type) ? Offer.of(leaf) : Offer.closedBy(declaration, leaf)));
  }

  private void addMembers() {
    if (isExtensible()) {
      offers.add(Offer.of("extensible " + name));
    }
    for (Field field : type.getDeclaredFields()) {
      if (isVisible(field) && !field.isEnumConstant()) {
        add("field", modifiers(field) + text(field.getGenericType()) + " " + field.getName());
      }
    }
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      if (isVisible(constructor) && !isCanonical(constructor)) {
        add("constructor", modifiers(constructor) + parameters(constructor));
      }
    }
    Stream.concat(Arrays.stream(type.getMethods()), Arrays.stream(type.getDeclaredMethods())).distinct()
        .filter(method -> isVisible(method) && !isImplied(method) && !isInternal(method)).forEach(this::addMethod);
  }

  private void addMethod(Method method) {
    String signature = modifiers(method) + (variables(method.getTypeParameters()) + " ").stripLeading()
        + text(method.getGenericReturnType()) + " " + method.getName() + parameters(method);
    boolean isAbstract = Modifier.isAbstract(method.getModifiers());
    if (isOurs(method.getDeclaringClass())) {
      add("method", signature);
    }
    if (isExtensible() && isAbstract) {
      offers.add(Offer.closedBy(declaration, subject("abstract", signature)));
    }
  }

  private boolean isExtensible() {
    boolean hasConstructor = Arrays.stream(type.getDeclaredConstructors()).anyMatch(Signatures::isVisible);
    return !type.isSealed() && !Modifier.isFinal(type.getModifiers()) && (type.isInterface() || hasConstructor);
  }

  private boolean isCanonical(Constructor<?> constructor) {
    return type.isRecord() && Arrays.equals(constructor.getParameterTypes(),
        Arrays.stream(type.getRecordComponents()).map(RecordComponent::getType).toArray());
  }

  private boolean isImplied(Method method) {
    boolean isAccessor = type.isRecord()
        && Arrays.stream(type.getRecordComponents()).anyMatch(part -> part.getAccessor().equals(method));
    boolean isOfEveryEnum = type.isEnum() && Set.of("values", "valueOf").contains(method.getName());
    return isAccessor || isOfEveryEnum || OF_EVERY_OBJECT.contains(method.getName());
  }

  /** An abstract method cannot be internal, because programs must implement it. */
  private static boolean isInternal(Method method) {
    return method.isAnnotationPresent(InternalApi.class) && !Modifier.isAbstract(method.getModifiers());
  }

  private static boolean isVisible(Member member) {
    return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0 && !member.isSynthetic();
  }

  private static boolean isOurs(Class<?> other) {
    return other.getName().startsWith("io.flotilla.");
  }

  /** Only the modifiers that a program can notice. */
  private String modifiers(Member member) {
    int noticed = Modifier.PROTECTED | Modifier.STATIC | (isExtensible() ? Modifier.FINAL : 0);
    String text = Modifier.toString(member.getModifiers() & noticed);
    return text.isEmpty() ? "" : text + " ";
  }

  private String parameters(Executable executable) {
    String list = texts(executable.getGenericParameterTypes(), ", ");
    String thrown = texts(executable.getGenericExceptionTypes(), ", ");
    return "(%s)".formatted(executable.isVarArgs() ? list.replaceFirst("\\[]$", "...") : list)
        + (thrown.isEmpty() ? "" : " throws " + thrown);
  }

  private String variables(TypeVariable<?>[] variables) {
    return variables.length == 0 ? "" : Arrays.stream(variables)
        .map(variable -> variable.getName() + " extends " + texts(variable.getBounds(), " & "))
        .map(variable -> variable.replaceFirst(" extends Object$", ""))
        .collect(joining(", ", "<", ">"));
  }

  private String texts(Type[] types, String separator) {
    return Arrays.stream(types).map(this::text).collect(joining(separator));
  }

  private String text(Type used) {
    OUR_CLASS.matcher(used.getTypeName()).results().forEach(found -> mentioned.add(found.group()));
    return OBVIOUS_PACKAGE.matcher(used.getTypeName()).replaceAll("");
  }

  private void add(String kind, String detail) {
    offers.add(Offer.of(subject(kind, detail)));
  }

  private String subject(String kind, String detail) {
    return "%s %s: %s".formatted(kind, name, detail);
  }
}
