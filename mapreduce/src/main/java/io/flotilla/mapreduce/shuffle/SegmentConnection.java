package io.flotilla.mapreduce.shuffle;

import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.sort.CorruptSegmentException;
import io.flotilla.mapreduce.sort.SegmentFile;
import io.flotilla.os.CarrierLimit;
import io.flotilla.tls.NodeSockets;
import io.flotilla.tls.TlsFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/** A connection to the {@link SegmentServer} of one node. Fetches one segment after another and verifies their checksums. */
final class SegmentConnection implements AutoCloseable {
  private static final int STEP_BYTES = 128 * 1024;
  /** Limit for opening the connection, and for each read from it. */
  private static final int TIMEOUT_MILLIS = 10_000;

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  private SegmentConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), STEP_BYTES));
    this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
  }

  /** The node's answer. */
  sealed interface Answer {
    record Fetched(FetchedSegment segment) implements Answer {}

    /** The node does not have the segment. Asking again would not help. */
    record Gone(String reason) implements Answer {}
  }

  static SegmentConnection open(String host, int port, Optional<TlsFiles> tls) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      SegmentConnection connection = new SegmentConnection(tls.isPresent() ? NodeSockets.ofClient(tls.get(), socket, host) : socket);
      connection.out.writeLong(SegmentProtocol.MAGIC);
      return connection;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Fetches one segment and writes it to {@code file}. The page cache usually holds it until it is merged.
   *
   * @throws CorruptSegmentException if the checksum is wrong
   */
  Answer fetch(MapOutput output, int partition, Path file, DiskFloor floor) throws IOException {
    new SegmentProtocol.Request(output.attempt(), partition, output.secret()).writeTo(out);
    out.flush();
    if (in.readByte() == SegmentProtocol.GONE) {
      return new Answer.Gone(in.readUTF());
    }
    SegmentFile.Segment segment = new SegmentFile.Segment(0, in.readLong(), in.readLong(), in.readInt());
    CRC32C crc = new CRC32C();
    byte[] buffer = new byte[(int) Math.min(STEP_BYTES, segment.lengthBytes())];
    try (OutputStream target = CarrierLimit.call(() -> Files.newOutputStream(file))) {
      long left = segment.lengthBytes();
      while (left > 0) {
        int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
        if (count < 0) {
          throw new EOFException("the connection ended within a segment");
        }
        crc.update(buffer, 0, count);
        left -= CarrierLimit.call(() -> {
          floor.throwUnlessRoom(file, count);
          target.write(buffer, 0, count);
          return count;
        });
      }
    }
    if ((int) crc.getValue() != segment.crc()) {
      throw new CorruptSegmentException("the segment of %s from %s has a wrong checksum".formatted(output.attempt(), output.node()));
    }
    return new Answer.Fetched(new FetchedSegment(file, segment));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
