package io.flotilla.scenarios.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slow test without an area, or an area that CI does not know, would never run there. */
class TagsTest {
  @Test
  void eachTestOfAllModulesIsInOneTierAndEachSlowOneInOneArea() throws IOException {
    Map<String, Set<String>> tagsByTest = new TreeMap<>();
    for (Path target : Modules.targets()) {
      for (Path file : Modules.filesBelow(target.resolve("test-classes"), ".class")) {
        tagsByTest.putAll(tagsOfTests(ClassFile.of().parse(file)));
      }
    }

    assertThat(tagsByTest.values().stream().flatMap(Set::stream)).contains("verify").containsAll(Areas.ALL);
    assertThat(tagsByTest.keySet().stream().filter(test -> !areValid(tagsByTest.get(test))))
        .as("tests that must have no tag, or \"verify\", or \"slow\" and one of %s", Areas.ALL).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"verify, true", "slow files, true", "slow mutants store, true", "slow, false", "files, false",
      "slow files jobs, false", "slow flies, false", "verify slow files, false"})
  void theRuleOfTags(String tags, boolean isValid) {
    assertThat(areValid(Set.of(tags.split(" ", -1)))).isEqualTo(isValid);
  }

  @Test
  void eachAreaIsInOneSetOfCi() throws IOException {
    Stream<String> inSets = Pattern.compile("(?m)^(?:always|sets)=\\(?(.*?)\\)?$").matcher(Files.readString(Path.of(".ci/run"))).results()
        .flatMap(sets -> Stream.of(sets.group(1).replace("\"", "").split("[ ,]", -1)));

    assertThat(inSets).containsExactlyInAnyOrderElementsOf(Areas.ALL);
  }

  private static boolean areValid(Set<String> tags) {
    return tags.isEmpty() || tags.equals(Set.of("verify"))
        || Areas.ALL.stream().anyMatch(area -> tags.equals(Set.of("slow", area)) || tags.equals(Set.of("slow", "mutants", area)));
  }

  /** A class without tests of its own counts as one test, because its nested and inherited tests have its tags. */
  private static Map<String, Set<String>> tagsOfTests(ClassModel type) {
    String name = type.thisClass().asInternalName();
    List<MethodModel> tests = type.methods().stream().filter(TagsTest::isTest).toList();
    if (tests.isEmpty()) {
      return Map.of(name, tagsOf(type).collect(Collectors.toSet()));
    }
    return tests.stream().collect(Collectors.toMap(test -> name + "." + test.methodName() + test.methodType(),
        test -> Stream.concat(tagsOf(type), tagsOf(test)).collect(Collectors.toSet())));
  }

  private static boolean isTest(MethodModel method) {
    return annotationsOf(method).map(annotation -> annotation.classSymbol().displayName())
        .anyMatch(name -> name.matches("(Parameterized|Repeated)?Test(Factory|Template)?"));
  }

  private static Stream<String> tagsOf(AttributedElement element) {
    return annotationsOf(element).filter(annotation -> annotation.classSymbol().displayName().matches("Tags?")).flatMap(TagsTest::texts);
  }

  private static Stream<Annotation> annotationsOf(AttributedElement element) {
    return element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream().flatMap(found -> found.annotations().stream());
  }

  private static Stream<String> texts(Annotation annotation) {
    return annotation.elements().stream().flatMap(element -> texts(element.value()));
  }

  private static Stream<String> texts(AnnotationValue value) {
    return switch (value) {
      case AnnotationValue.OfString text -> Stream.of(text.stringValue());
      case AnnotationValue.OfArray array -> array.values().stream().flatMap(TagsTest::texts);
      case AnnotationValue.OfAnnotation nested -> texts(nested.annotation());
      default -> Stream.empty();
    };
  }
}
