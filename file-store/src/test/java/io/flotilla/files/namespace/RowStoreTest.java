package io.flotilla.files.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.RecordDatabases;
import java.lang.reflect.Proxy;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class RowStoreTest {
  private final RowStore store = new RowStore();
  private final Rows<byte[]> rows = store.newBytes('n', _ -> 0);
  private int readers;

  @Test
  void scansShareAReaderUnlessASpillIsWriting() {
    store.open(fake(RecordDatabase.class, this::answerOfAnEmptyDatabase), new TreeMap<>());
    rows.put(KeyBytes.of(1), KeyBytes.NONE);
    assertThat(readersOfThreeScans()).isOne();

    var _ = store.records.freeze(fake(RecordDatabases.class, _ -> null));

    assertThat(readersOfThreeScans()).isEqualTo(3);
  }

  private int readersOfThreeScans() {
    readers = 0;
    for (int i = 0; i < 3; i++) {
      assertThat(rows.allWith(KeyBytes.NONE)).hasSize(1);
    }
    store.closeViews();
    return readers;
  }

  private Object answerOfAnEmptyDatabase(String method) {
    if (!method.equals("readAndCache")) {
      return null;
    }
    readers++;
    return fake(RecordDatabase.Reader.class, called -> called.equals("passedDeletions") ? 0L : null);
  }

  private static <T> T fake(Class<T> type, Function<String, Object> answers) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (_, method, _) -> answers.apply(method.getName())));
  }
}
