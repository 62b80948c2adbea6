package io.flotilla.persistence.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Removes one sync or rule at a time from the source. {@link PowerCutTest} must notice each. */
@Tag("slow")
@Tag("consensus")
class SegmentMutantsTest {
  private static final Path SOURCES = Path.of("src/main/java/io/flotilla/persistence/segment");
  private static final String CLASS_PATH = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      frames are not synced               | SegmentWriter | output.sync();                  | ;
      a new file is not synced            | Segments      | output.sync();                  | ;
      a new name is not synced            | Segments      | files.syncNames();              | ;
      a segment is sealed without a sync  | SegmentLog    | sealed.sync();                  | sealed.flush();
      the tail is not written again       | SegmentScan   | Math.min(markedBytes, end) /    | end /
      the mark is ahead of the sync       | SegmentLog    | begunCount(), open.end())       | begunCount(), open.end() + 1)
      a file is reused while it is listed | Segments      | listed.removeAll(dead);         | dropped.addAll(dead); if (listed.removeAll(dead)) { return; }
      a reused file keeps its salt        | Segments      | random.nextLong()               | fileNumber
      a deleted event is read or moved    | EventReader   | events(passedSequenceNr,        | events(0,
      a torn batch counts as damage       | SegmentScan   | syncedBytes() > offset          | syncedBytes() >= 0
      """)
  void theTestOfPowerCutsNotices(String pitfall, String className, String find, String put, @TempDir Path folder) throws Exception {
    String source = Files.readString(SOURCES.resolve(className + ".java"));
    assertThat(source).containsOnlyOnce(find);
    Path mutant = Files.writeString(folder.resolve(className + ".java"), source.replace(find, put));
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", CLASS_PATH, "-d", folder.toString(),
        mutant.toString())).isZero();

    try (URLClassLoader loader = loaderWith(folder)) {
      assertThatThrownBy(() -> playPowerCuts(loader), pitfall).isInstanceOf(InvocationTargetException.class)
          .cause().isInstanceOf(AssertionError.class).hasMessageContaining("first crash after");
    }
  }

  private static URLClassLoader loaderWith(Path first) throws Exception {
    List<URL> urls = new ArrayList<>(List.of(first.toUri().toURL()));
    for (String entry : CLASS_PATH.split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private static void playPowerCuts(ClassLoader loader) throws ReflectiveOperationException {
    Class<?> test = loader.loadClass(PowerCutTest.class.getName());
    Constructor<?> constructor = test.getDeclaredConstructor();
    Method play = test.getDeclaredMethod("aCrashLosesNoAcknowledgedEventAndRevivesNoDeletedOne", long.class);
    constructor.setAccessible(true);
    play.setAccessible(true);
    for (long seed : PowerCutTest.seeds().toArray()) {
      play.invoke(constructor.newInstance(), seed);
    }
  }
}
