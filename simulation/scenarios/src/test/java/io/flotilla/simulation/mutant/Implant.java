package io.flotilla.simulation.mutant;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Replaces classes of this JVM by those of one mutant at a time. A debugger replaces code in the same way. So the product needs no hooks
 * for mutants, and one actor system serves all of them. But a mutant can change only the bodies of methods (decision 0070).
 *
 * <p>The JVM must be started with this class as its agent.
 */
public final class Implant {
  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
  /** Shared by all mutants, because a scan of the class path takes longer than the compilation of a mutant. */
  private static final StandardJavaFileManager CLASS_PATH = COMPILER.getStandardFileManager(null, null, null);
  private static Instrumentation instrumentation;

  private Set<String> replaced = Set.of();

  Implant() {}

  /** Called by the JVM before main. */
  public static void premain(String arguments, Instrumentation ofThisJvm) {
    instrumentation = ofThisJvm;
  }

  /** Compiles the mutant's source, and replaces the classes in it. Undoes the former mutant in the same step, because each step is slow. */
  void switchTo(Mutant mutant, Path repository) throws IOException, ClassNotFoundException, UnmodifiableClassException {
    Path source = repository.resolve(mutant.source());
    Map<String, byte[]> compiled = compile(source, mutant.applyTo(Files.readString(source)));
    Map<String, byte[]> classes = new TreeMap<>(compiled);
    for (String name : replaced) {
      try (InputStream original = Implant.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
        classes.putIfAbsent(name, original.readAllBytes());
      }
    }
    redefine(classes);
    replaced = compiled.keySet();
  }

  private static void redefine(Map<String, byte[]> classes) throws ClassNotFoundException, UnmodifiableClassException {
    List<ClassDefinition> definitions = new ArrayList<>();
    for (Map.Entry<String, byte[]> each : classes.entrySet()) {
      definitions.add(new ClassDefinition(Class.forName(each.getKey()), each.getValue()));
    }
    instrumentation.redefineClasses(definitions.toArray(ClassDefinition[]::new));
  }

  private static Map<String, byte[]> compile(Path path, String text) {
    StringWriter complaints = new StringWriter();
    InMemory output = new InMemory(CLASS_PATH);
    boolean compiled = COMPILER.getTask(complaints, output, null, List.of("-g", "-proc:none", "-implicit:none", "-nowarn"), null,
        List.of(new Source(path, text))).call();
    if (!compiled) {
      throw new IllegalArgumentException("the mutant does not compile: " + complaints);
    }
    Map<String, byte[]> classes = new TreeMap<>();
    output.classes.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
    return classes;
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(Path path, String text) {
      super(URI.create("string:///" + path.getFileName()), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }

  private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
    private final Map<String, ByteArrayOutputStream> classes = new TreeMap<>();

    InMemory(JavaFileManager manager) {
      super(manager);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
      ByteArrayOutputStream bytes = classes.computeIfAbsent(className, _ -> new ByteArrayOutputStream());
      return new SimpleJavaFileObject(URI.create("mem:///" + className.replace('.', '/')), kind) {
        @Override
        public OutputStream openOutputStream() {
          return bytes;
        }
      };
    }
  }
}
