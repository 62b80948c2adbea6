package io.flotilla.scenarios.compatibility;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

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
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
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
  private final List<Offer> offers = new ArrayList<>();
  private final String name;
  private final String declaration;

  Signatures(Class<?> type) {
    this.type = type;
    this.name = type.getName();
    this.declaration = "type %s%s %s".formatted(name, variables(type.getTypeParameters()), kind());
    addSupertypes(type);
    addCases();
    addMembers();
    offers.sort(Comparator.comparing(Offer::subject));
    offers.addFirst(Offer.of(declaration));
  }

  /** The line of a class whose members are not offered. */
  static Offer nameOf(Class<?> type) {
    return shortened(Offer.of("name " + type.getName()));
  }

  /** The full name of the class in a line that begins with {@code type} or {@code name}. */
  static String classIn(String subject) {
    return "io.flotilla." + subject.replaceFirst("^\\w+ ([^ <]+).*", "$1");
  }

  List<Offer> offers() {
    return offers.stream().map(Signatures::shortened).toList();
  }

  /** The names of the offered classes that are nested in this one, or that its offered signatures contain. */
  List<String> mentioned() {
    Stream<String> nested = Arrays.stream(type.getDeclaredClasses()).filter(each -> Modifier.isPublic(each.getModifiers()))
        .map(Class::getName);
    return Stream.concat(nested, offers.stream().map(Offer::subject).flatMap(Signatures::classesIn))
        .filter(not(OfferedClasses::isInternal)).toList();
  }

  private static Stream<String> classesIn(String text) {
    return OUR_CLASS.matcher(text).results().map(MatchResult::group);
  }

  private static Offer shortened(Offer offer) {
    UnaryOperator<String> shorten = text -> OBVIOUS_PACKAGE.matcher(text).replaceAll("");
    return new Offer(shorten.apply(offer.subject()), offer.closedBy().map(shorten));
  }

  private String kind() {
    if (type.isRecord()) {
      return Arrays.stream(type.getRecordComponents()).map(part -> part.getGenericType().getTypeName() + " " + part.getName())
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
        .filter(supertype -> !IMPLIED_SUPERTYPES.contains(supertype)).forEach(supertype -> add("extends", supertype.getTypeName()));
    Stream.concat(Stream.ofNullable(subtype.getSuperclass()), Arrays.stream(subtype.getInterfaces()))
        .forEach(this::addSupertypes);
  }

  private void addCases() {
    Stream<String> constants = Arrays.stream(Objects.requireNonNullElse(type.getEnumConstants(), new Object[0]))
        .map(constant -> ((Enum<?>) constant).name());
    for (String leaf : Stream.concat(constants, EncodedTypes.casesOf(type).stream().map(Class::getName)).toList()) {
      if (OfferedClasses.mayGrow(type)) {
        add("case", leaf);
      } else {
        offers.add(Offer.closedBy(declaration, subject("case", leaf)));
      }
    }
  }

  private void addMembers() {
    if (isExtensible()) {
      offers.add(Offer.of("extensible " + name));
    }
    for (Field field : type.getDeclaredFields()) {
      if (isVisible(field) && !field.isEnumConstant()) {
        add("field", modifiers(field) + field.getGenericType().getTypeName() + " " + field.getName());
      }
    }
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      if (isVisible(constructor) && !isCanonical(constructor)) {
        add("constructor", modifiers(constructor) + parameters(constructor));
      }
    }
    Stream.concat(Arrays.stream(type.getMethods()), Arrays.stream(type.getDeclaredMethods())).distinct()
        .filter(method -> isVisible(method) && !isImplied(method)).forEach(this::addMethod);
  }

  private void addMethod(Method method) {
    String signature = modifiers(method) + (variables(method.getTypeParameters()) + " ").stripLeading()
        + method.getGenericReturnType().getTypeName() + " " + method.getName() + parameters(method);
    boolean isAbstract = Modifier.isAbstract(method.getModifiers());
    if (isOurs(method.getDeclaringClass()) && !OfferedClasses.isWiring(type, method)) {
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
        .map(variable -> variable.replaceFirst(" extends java.lang.Object$", ""))
        .collect(joining(", ", "<", ">"));
  }

  private String texts(Type[] types, String separator) {
    return Arrays.stream(types).map(Type::getTypeName).collect(joining(separator));
  }

  private void add(String kind, String detail) {
    if (classesIn(detail).noneMatch(OfferedClasses::isInternal)) {
      offers.add(Offer.of(subject(kind, detail)));
    }
  }

  private String subject(String kind, String detail) {
    return "%s %s: %s".formatted(kind, name, detail);
  }
}
