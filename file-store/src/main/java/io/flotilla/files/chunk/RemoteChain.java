package io.flotilla.files.chunk;

import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.platform.FilePlatform;
import io.flotilla.files.platform.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The connection to the next member of a chain. */
final class RemoteChain implements Chain {
  /** Enough to read a confirmation that has already arrived. */
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(100);

  private final String node;
  private final FrameLink link;
  private final Duration limit;
  private final Threads threads;

  private RemoteChain(String node, FrameLink link, Duration limit, Threads threads) {
    this.node = node;
    this.link = link;
    this.limit = limit;
    this.threads = threads;
  }

  static Chain begin(FilePlatform platform, long chunk, List<ChunkPort> members, Duration limit) throws MemberFailure {
    ChunkPort next = members.getFirst();
    Chain opened = END;
    try {
      FrameLink link = FrameLink.connect(platform.network(), next, limit);
      opened = new RemoteChain(next.node(), link, limit, platform.threads());
      link.send(new Frame.Begin(chunk, members.subList(1, members.size())));
      link.flush();
      return opened;
    } catch (IOException failure) {
      opened.close();
      throw new MemberFailure(next.node(), failure);
    }
  }

  @Override
  public void write(Piece group, byte[] blocks) throws MemberFailure {
    try {
      link.send(new Frame.Write(group));
      link.sendBlocks(blocks, group.length());
    } catch (IOException failure) {
      throw new MemberFailure(node, failure);
    }
  }

  @Override
  public Confirmation sync() throws MemberFailure {
    try {
      link.send(new Frame.Sync());
      link.flush();
    } catch (IOException failure) {
      throw new MemberFailure(node, failure);
    }
    long sentNanos = threads.nanos();
    return () -> awaitConfirmation(sentNanos);
  }

  /** The time of this node's own sync counts. Otherwise its predecessor would give up first, and report the wrong member. */
  private void awaitConfirmation(long sentNanos) throws MemberFailure {
    try {
      link.setTimeout(Collections.max(List.of(SHORTEST_WAIT, limit.minus(threads.since(sentNanos)))));
      Frame answer = link.receive();
      if (answer instanceof Frame.Failed(var failed, var reason)) {
        throw new MemberFailure(failed, reason);
      }
      if (!(answer instanceof Frame.Confirmed)) {
        throw FrameLink.unexpected(answer);
      }
      link.setTimeout(limit);
    } catch (IOException failure) {
      throw new MemberFailure(node, failure);
    }
  }

  @Override
  public void close() {
    link.close();
  }
}
