package io.flotilla.scenarios.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.build.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles each Java block of the users' manual. Most blocks are fragments, so a page {@code NAME.md} may have a context in
 * {@code src/test/resources/manual/NAME.java}. That file has the imports, and a class {@code Page} with the variables and
 * methods that the blocks take for granted.
 */
@Tag("verify")
class ManualCodeTest {
  private static final Path CONTEXTS = Checkout.HOME.resolve("src/test/resources/manual");
  private static final String NO_CONTEXT = "abstract class Page {}";

  @TempDir
  private Path classes;

  @Test
  void eachJavaBlockCompiles() throws IOException {
    List<JavaFileObject> sources = new ArrayList<>();
    for (Path page : UsersManual.pages()) {
      String name = page.getFileName().toString();
      Path file = CONTEXTS.resolve(name.replace(".md", ".java"));
      String context = Files.exists(file) ? Files.readString(file) : NO_CONTEXT;
      JavaBlock.allIn(name, Files.readString(page)).forEach(block -> sources.add(block.within(context)));
    }

    assertThat(sources).isNotEmpty();
    assertThat(errorsIn(sources)).as("Correct the block, or declare what it takes for granted in %s", CONTEXTS).isEmpty();
  }

  @Test
  void anErrorNamesItsPageAndBlock() throws IOException {
    String page = """
        ```java
        int length = key.length();
        ```
        - In a list:
          ```java
          int size = key.size();
          ```
        """;
    List<JavaFileObject> sources =
        JavaBlock.allIn("a.md", page).stream().map(block -> block.within("abstract class Page { String key; }")).toList();

    assertThat(errorsIn(sources)).singleElement().asString().contains("a.md:5", "size()");
  }

  private List<String> errorsIn(List<JavaFileObject> sources) throws IOException {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    List<String> options = List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString());
    try (StandardJavaFileManager files = javac.getStandardFileManager(found, Locale.ROOT, UTF_8)) {
      javac.getTask(null, files, found, options, null, sources).call();
    }
    return found.getDiagnostics().stream().filter(each -> each.getKind() == Diagnostic.Kind.ERROR).map(Object::toString).toList();
  }
}
