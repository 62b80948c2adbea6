package io.flotilla.files.chunk;

import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.platform.FilePlatform;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** Asks the chunk ports of other nodes, and keeps idle connections for a while. Thread-safe. */
public final class ChunkClient {
  private static final Duration IDLE_LIMIT = ChunkServer.IDLE_LIMIT.dividedBy(3);

  private interface Question<T> {
    T ask(FrameLink link) throws IOException;
  }

  private record Idle(ChunkPort port, FrameLink link, long sinceNanos) {}

  private final FilePlatform platform;
  private final Duration limit;
  /** The oldest first. */
  private final List<Idle> idle = new ArrayList<>();

  public ChunkClient(FilePlatform platform, Duration limit) {
    this.platform = platform;
    this.limit = limit;
  }

  /** Like {@link LocalChunks#read}. An exception means that the node has not answered. */
  public OptionalInt read(ChunkPort port, Piece group, byte[] buffer, int start) throws IOException {
    return ask(port, link -> {
      link.send(new Frame.Read(group));
      return receive(link, group, buffer, start);
    });
  }

  /** Reads block groups in one round trip, and returns those that are good. All requests must fit into a socket's buffer. */
  public Map<Piece, byte[]> readAll(ChunkPort port, List<Piece> groups) throws IOException {
    return ask(port, link -> {
      for (Piece group : groups) {
        link.send(new Frame.Read(group));
      }
      Map<Piece, byte[]> good = new HashMap<>();
      for (Piece group : groups) {
        byte[] buffer = new byte[group.storedBytes()];
        if (receive(link, group, buffer, 0).orElse(0) == group.length()) {
          good.put(group, buffer);
        }
      }
      return good;
    });
  }

  private static OptionalInt receive(FrameLink link, Piece group, byte[] buffer, int start) throws IOException {
    Frame answer = link.receive();
    if (answer instanceof Frame.Good(int length)) {
      return OptionalInt.of(link.receiveBlocks(group, length, buffer, start));
    }
    if (answer instanceof Frame.Failed) {
      return OptionalInt.empty();
    }
    throw FrameLink.unexpected(answer);
  }

  /** Empty if the node does not answer, or its disk is stalled. */
  public Optional<NodeStatus> probe(ChunkPort port, Frame.Probe probe) {
    try {
      return ask(port, link -> {
        link.send(probe);
        return Optional.of(link.receive(Frame.Status.class).status());
      });
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private <T> T ask(ChunkPort port, Question<T> question) throws IOException {
    Optional<FrameLink> kept = take(port);
    FrameLink link = kept.isPresent() ? kept.get() : FrameLink.connect(platform.network(), port, limit);
    try {
      T answer = question.ask(link);
      keep(port, link);
      return answer;
    } catch (IOException failure) {
      link.close();
      close(other -> other.port.equals(port));
      throw failure;
    }
  }

  private synchronized Optional<FrameLink> take(ChunkPort port) {
    closeOld();
    Optional<Idle> newest = idle.reversed().stream().filter(other -> other.port.equals(port)).findFirst();
    newest.ifPresent(idle::remove);
    return newest.map(Idle::link);
  }

  private synchronized void keep(ChunkPort port, FrameLink link) {
    idle.add(new Idle(port, link, platform.threads().nanos()));
  }

  /** Closes connections well before the other side does. */
  public void closeOld() {
    close(other -> platform.threads().hasPassed(IDLE_LIMIT, other.sinceNanos));
  }

  private synchronized void close(Predicate<Idle> isChosen) {
    List<Idle> chosen = idle.stream().filter(isChosen).toList();
    idle.removeAll(chosen);
    chosen.forEach(other -> other.link.close());
  }
}
