package io.flotilla.files.chunk;

import io.flotilla.files.namespace.Piece;
import io.flotilla.files.platform.ChunkDisk;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node as a member of an open chunk. It creates the file once, and never opens it for writing again. */
final class Member implements Chain {
  private static final Logger LOG = LoggerFactory.getLogger(Member.class);

  private final String self;
  private final LocalChunks local;
  private final ChunkDisk.NewFile file;
  private final Chain successor;

  private Member(String self, LocalChunks local, ChunkDisk.NewFile file, Chain successor) {
    this.self = self;
    this.local = local;
    this.file = file;
    this.successor = successor;
  }

  /** Closes the successor if it fails. */
  static Chain begin(String self, LocalChunks local, long chunk, Chain successor) throws MemberFailure {
    Chain opened = successor;
    try {
      ChunkDisk.NewFile file = local.create(chunk);
      opened = new Member(self, local, file, successor);
      file.write(0, new ChunkHeader(chunk, ChunkHeader.ALL).encode(), ChunkHeader.BYTES);
      return opened;
    } catch (IOException failure) {
      opened.close();
      throw new MemberFailure(self, failure);
    }
  }

  @Override
  public void write(Piece group, byte[] blocks) throws MemberFailure {
    successor.write(group, blocks);
    try {
      local.throwIfStalled();
      file.write(group.offset(), blocks, group.storedBytes());
    } catch (IOException failure) {
      throw new MemberFailure(self, failure);
    }
  }

  @Override
  public Confirmation sync() throws MemberFailure {
    Confirmation ofSuccessor = successor.sync();
    try {
      local.throwIfStalled();
      file.sync();
    } catch (IOException failure) {
      throw new MemberFailure(self, failure);
    }
    return ofSuccessor;
  }

  @Override
  public void close() {
    successor.close();
    try {
      file.close();
    } catch (IOException failure) {
      LOG.debug("Cannot close a chunk's file, whose confirmed bytes are synced", failure);
    }
  }
}
