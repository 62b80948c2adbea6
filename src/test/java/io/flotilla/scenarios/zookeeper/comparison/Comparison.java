package io.flotilla.scenarios.zookeeper.comparison;

import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;

/** Takes each step at ZooKeeper and then at Flotilla, and fails at the first difference. */
final class Comparison<D extends Driver> implements AutoCloseable {
  private static final int LINES_OF_CONTEXT = 25;

  private final String name;
  private final Side<D> zooKeeper;
  private final Side<D> flotilla;

  interface Step<D> {
    void take(D driver) throws Exception;
  }

  private record Side<D>(Server server, Transcript transcript, D driver) {
    static <D> Side<D> of(Server server, BiFunction<Server, Transcript, D> drivers) {
      Transcript transcript = new Transcript();
      return new Side<>(server, transcript, drivers.apply(server, transcript));
    }
  }

  Comparison(String name, Server zooKeeper, Server flotilla, BiFunction<Server, Transcript, D> drivers) {
    this.name = name;
    this.zooKeeper = Side.of(zooKeeper, drivers);
    this.flotilla = Side.of(flotilla, drivers);
  }

  void send(int session, Call... calls) throws Exception {
    take(driver -> driver.send(session, List.of(calls)));
  }

  void take(Step<? super D> step) throws Exception {
    take(step, false);
  }

  /** For a step in which a session ends. See {@link Difference#ORDER_OF_SETS}. */
  void takeInAnyOrder(Step<? super D> step) throws Exception {
    take(step, true);
  }

  private void take(Step<? super D> step, boolean sorts) throws Exception {
    int first = zooKeeper.transcript().lines().size();
    for (Side<D> side : List.of(zooKeeper, flotilla)) {
      step.take(side.driver());
      if (sorts) {
        side.transcript().sortFrom(first);
      }
    }
    if (!shapes(zooKeeper, first).equals(shapes(flotilla, first))) {
      compare(shapes(zooKeeper, 0), shapes(flotilla, 0));
    }
  }

  private static List<String> shapes(Side<?> side, int first) {
    return side.transcript().lines().stream().skip(first).map(Line::shape).toList();
  }

  void awaitEnd(String path) throws Exception {
    zooKeeper.server().awaitEnd(path);
    flotilla.server().awaitEnd(path);
  }

  /** Compares the zxids, times and session ids too. Their ranks are known only now. */
  void finish(Coverage coverage) {
    compare(zooKeeper.transcript().mapped(), flotilla.transcript().mapped());
    coverage.add(flotilla.transcript());
  }

  private void compare(List<String> expected, List<String> actual) {
    for (int i = 0; i < Math.max(expected.size(), actual.size()); i++) {
      if (!lineAt(expected, i).equals(lineAt(actual, i))) {
        String before = String.join("\n", expected.subList(Math.max(0, i - LINES_OF_CONTEXT), i));
        fail("%s differs in line %d%nZooKeeper: %s%nFlotilla:  %s%nThe lines before:%n%s",
            name, i, lineAt(expected, i), lineAt(actual, i), before);
      }
    }
  }

  private static String lineAt(List<String> lines, int index) {
    return index < lines.size() ? lines.get(index) : "nothing";
  }

  @Override
  public void close() throws IOException {
    try (D _ = zooKeeper.driver()) {
      flotilla.driver().close();
    }
  }
}
