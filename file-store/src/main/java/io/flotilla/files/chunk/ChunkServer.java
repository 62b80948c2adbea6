package io.flotilla.files.chunk;

import io.flotilla.codec.MalformedException;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.platform.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the connections of the chunk port. Thread-safe. */
public final class ChunkServer {
  static final Duration IDLE_LIMIT = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(ChunkServer.class);
  private static final Duration HELLO_LIMIT = Duration.ofSeconds(10);

  private final Chains chains;
  private final Function<Frame.Probe, NodeStatus> probes;

  public ChunkServer(Chains chains, Function<Frame.Probe, NodeStatus> probes) {
    this.chains = chains;
    this.probes = probes;
  }

  public void serve(Link connection) {
    try (FrameLink link = new FrameLink(connection)) {
      link.setTimeout(HELLO_LIMIT);
      if (link.beginsWith(chains.platform().secret())) {
        link.setTimeout(IDLE_LIMIT);
        new Connection(link).serve();
      }
    } catch (IOException ended) {
      LOG.debug("A connection of the chunk port has ended: {}", ended.toString());
    }
  }

  private final class Connection {
    private final FrameLink link;
    private byte[] buffer = {};

    Connection(FrameLink link) {
      this.link = link;
    }

    void serve() throws IOException {
      while (true) {
        Frame frame = link.receive();
        switch (frame) {
          case Frame.Read(var group) -> onRead(group);
          case Frame.Probe probe -> onProbe(probe);
          case Frame.Begin begin -> onBegin(begin);
          case Frame.Hello _, Frame.Write _, Frame.Sync _, Frame.Confirmed _, Frame.Failed _, Frame.Good _, Frame.Status _ ->
              throw FrameLink.unexpected(frame);
        }
      }
    }

    /** Writers avoid a node that has failed until it sends its status. */
    private void onProbe(Frame.Probe probe) throws IOException {
      link.send(chains.local().isStalled()
          ? new Frame.Failed(chains.self(), LocalChunks.STALLED)
          : new Frame.Status(probes.apply(probe)));
    }

    private void onRead(Piece group) throws IOException {
      OptionalInt good = chains.local().isStalled() ? OptionalInt.empty() : chains.local().read(group, bufferFor(group), 0);
      link.send(good.isPresent()
          ? new Frame.Good(good.getAsInt())
          : new Frame.Failed(chains.self(), "cannot read its file"));
      link.sendBlocks(buffer, good.orElse(0));
    }

    /**
     * A failure is reported as the answer to the next sync. If this member closed the connection instead, its predecessor would
     * report this member, whichever has failed.
     */
    private void onBegin(Frame.Begin begin) throws IOException {
      link.setTimeout(Chains.MAX_AGE.multipliedBy(2));
      boolean isSyncing = false;
      try (Chain chain = chains.beginHere(begin.chunk(), begin.successors())) {
        while (true) {
          isSyncing = false;
          writeUntilSync(begin.chunk(), chain);
          isSyncing = true;
          chain.sync().await();
          link.send(new Frame.Confirmed());
        }
      } catch (MemberFailure failure) {
        while (!isSyncing) {
          isSyncing = nextWrite(begin.chunk()).isEmpty();
        }
        link.send(new Frame.Failed(failure.node(), failure.getMessage()));
      }
    }

    private void writeUntilSync(long chunk, Chain chain) throws IOException, MemberFailure {
      for (Optional<Piece> group = nextWrite(chunk); group.isPresent(); group = nextWrite(chunk)) {
        chain.write(group.get(), buffer);
      }
    }

    /** Reads and checks the blocks of the next write. Empty at a sync. */
    private Optional<Piece> nextWrite(long chunk) throws IOException {
      Frame frame = link.receive();
      if (frame instanceof Frame.Sync) {
        return Optional.empty();
      }
      if (!(frame instanceof Frame.Write(var group)) || group.chunk() != chunk) {
        throw FrameLink.unexpected(frame);
      }
      if (link.receiveBlocks(group, group.length(), bufferFor(group), 0) < group.length()) {
        throw new MalformedException("a block of chunk %d was damaged on its way".formatted(group.chunk()));
      }
      return Optional.of(group);
    }

    private byte[] bufferFor(Piece group) throws MalformedException {
      FrameLink.checkLength("a block group", group.length(), Blocks.GROUP_BYTES);
      if (buffer.length < group.storedBytes()) {
        buffer = new byte[group.storedBytes()];
      }
      return buffer;
    }
  }
}
