package io.flotilla.scenarios.build;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Checks all sources that the build has compiled with Error Prone, and exits with 1 after any warning. One JVM does this for all
 * modules, because Error Prone is slow until its own code is compiled. It belongs to the area {@code merge}.
 */
final class ErrorProne {
  private static final String PLUGIN = "-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:RemoveUnusedImports:WARN"
      + " -Xep:ArrayRecordComponent:OFF -Xep:AnnotateFormatMethod:OFF";
  private static final int THREADS = 2;

  private ErrorProne() {}

  public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
    String areas = System.getProperty("groups");
    if (!areas.isBlank() && !areas.contains("merge")) {
      return;
    }
    List<Callable<Boolean>> checks = new ArrayList<>();
    for (Path target : Modules.targets()) {
      checks.add(() -> passes(target, "compile", target.resolve("classes")));
      checks.add(() -> passes(target, "testCompile", target.resolve("test-classes")));
    }
    boolean havePassed = true;
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      // The last module has the most sources. It begins first, so that both threads end at about the same time.
      for (Future<Boolean> check : threads.invokeAll(checks.reversed())) {
        havePassed &= check.get();
      }
    }
    System.exit(havePassed ? 0 : 1);
  }

  /** Checks the sources that this goal of Maven's compiler plugin has compiled into the folder of classes. */
  private static boolean passes(Path target, String goal, Path classes) throws IOException {
    if (Modules.filesBelow(classes, ".class").isEmpty()) {
      return true;
    }
    List<String> sources = new ArrayList<>();
    for (Path list : Modules.filesBelow(target.resolve("maven-status/maven-compiler-plugin").resolve(goal), "inputFiles.lst")) {
      sources.addAll(Files.readAllLines(list));
    }
    String classPath = target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve("class-path"));
    List<String> options = List.of("-cp", classPath, "-proc:none", "-Werror",
        "-XDcompilePolicy=simple", "--should-stop=ifError=FLOW", "--should-stop=ifNoError=FLOW", PLUGIN);

    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter findings = new StringWriter();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      boolean hasPassed = compiler.getTask(findings, files, null, options, null, files.getJavaFileObjectsFromStrings(sources)).call();
      System.out.print("Error Prone has checked the %d sources of %s%n%s".formatted(sources.size(), classes, findings));
      return hasPassed;
    }
  }
}
