package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Gzip (RFC 1952) in which every bit is checked. Plain gzip checks only the unpacked bytes, so it misses damage to its
 * header, to padding and to unused codes. Here the header has its own checksum, and announces a seal: a second, empty
 * member, whose comment is the CRC-32 of all bytes before it. Any gzip program unpacks such a file.
 */
final class SealedGzip {
  private static final byte[] HEADER = header("Flotilla backup");
  private static final int SEAL_BYTES = seal(0).length;

  private static final int STRETCH_BYTES = 1 << 20;
  private static final int STRETCHES_PER_SAMPLE = 32;

  private SealedGzip() {}

  /** Compresses. It never closes its target. */
  static final class Output implements AutoCloseable {
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
    private final CRC32 ofText = new CRC32();
    private final CheckedOutputStream file;
    private final DeflaterOutputStream deflated;
    private final OutputStream text;
    private long textBytes;
    private long stretches;
    private long packedBytesBefore;
    private long textBytesBefore;

    Output(OutputStream target) throws IOException {
      file = new CheckedOutputStream(target, new CRC32());
      deflated = new DeflaterOutputStream(file, deflater, BlockStream.BLOCK_BYTES);
      text = new BufferedOutputStream(new CheckedOutputStream(deflated, ofText), BlockStream.BLOCK_BYTES);
      file.write(HEADER);
    }

    void write(byte[] bytes) throws IOException {
      text.write(bytes);
      textBytes += bytes.length;
      if (textBytes - textBytesBefore >= STRETCH_BYTES) {
        chooseStrategy();
      }
    }

    /** The search for repetitions takes most of the time. If a sample has few, as with compressed values, it pauses. */
    private void chooseStrategy() {
      long packedBytes = deflater.getBytesWritten() - packedBytesBefore;
      long stretch = stretches++ % STRETCHES_PER_SAMPLE;
      if (stretch == 0 && 2 * packedBytes > textBytes - textBytesBefore) {
        deflater.setStrategy(Deflater.HUFFMAN_ONLY);
      } else if (stretch == STRETCHES_PER_SAMPLE - 1) {
        deflater.setStrategy(Deflater.DEFAULT_STRATEGY);
      }
      packedBytesBefore += packedBytes;
      textBytesBefore = textBytes;
    }

    void finish() throws IOException {
      text.flush();
      deflated.finish();
      file.write(littleEndian(2 * Integer.BYTES).putInt((int) ofText.getValue()).putInt((int) textBytes).array());
      file.write(seal(file.getChecksum().getValue()));
      file.flush();
    }

    @Override
    public void close() {
      deflater.end();
    }
  }

  /**
   * Unpacks any gzip, and checks the seal if the header announces one. Damage is a {@link BadFileException} without a place.
   */
  static final class Input extends BlockStream {
    private final Optional<BeforeSeal> sealed;
    private final InputStream text;

    Input(InputStream source) throws IOException {
      PushbackInputStream file = new PushbackInputStream(source, Math.max(HEADER.length, SEAL_BYTES));
      byte[] head = file.readNBytes(HEADER.length);
      file.unread(head);
      sealed = Arrays.equals(head, HEADER) ? Optional.of(new BeforeSeal(file)) : Optional.empty();
      try {
        text = new GZIPInputStream(sealed.isPresent() ? sealed.get() : file, BLOCK_BYTES);
      } catch (EOFException | ZipException damaged) {
        throw refusal(damaged);
      }
    }

    @Override
    byte[] nextBlock() throws IOException {
      try {
        byte[] block = readSome(text);
        if (block.length == 0 && sealed.isPresent() && !sealed.get().isIntact()) {
          throw new BadFileException("the file is damaged: the compressed bytes do not match their checksum");
        }
        return block;
      } catch (EOFException | ZipException damaged) {
        throw refusal(damaged);
      }
    }

    @Override
    public void close() throws IOException {
      text.close();
    }

    private static BadFileException refusal(IOException damaged) {
      return new BadFileException(damaged instanceof EOFException ? "the file is truncated"
          : "the file is damaged: " + damaged.getMessage());
    }
  }

  /** A file without its last {@code SEAL_BYTES}. */
  private static final class BeforeSeal extends BlockStream {
    private final PushbackInputStream file;
    private final CRC32 crc = new CRC32();

    BeforeSeal(PushbackInputStream file) {
      this.file = file;
    }

    @Override
    byte[] nextBlock() throws IOException {
      byte[] bytes = file.readNBytes(BLOCK_BYTES + SEAL_BYTES);
      int length = Math.max(0, bytes.length - SEAL_BYTES);
      file.unread(bytes, length, bytes.length - length);
      crc.update(bytes, 0, length);
      return Arrays.copyOf(bytes, length);
    }

    boolean isIntact() throws IOException {
      return read() < 0 && Arrays.equals(nextBytes(), seal(crc.getValue()));
    }

    private byte[] nextBytes() throws IOException {
      byte[] bytes = file.readNBytes(SEAL_BYTES);
      file.unread(bytes);
      return bytes;
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  /** With the flags FHCRC and FCOMMENT, without a time, from an unknown system. */
  private static byte[] header(String comment) {
    byte[] start =
        HexFormat.of().parseHex("1f8b08120000000000ff" + HexFormat.of().formatHex(comment.getBytes(US_ASCII)) + "00");
    CRC32 crc = new CRC32();
    crc.update(start);
    return littleEndian(start.length + Short.BYTES).put(start).putShort((short) crc.getValue()).array();
  }

  /** After the header come an empty last block, and a checksum and a length of 0. */
  private static byte[] seal(long crc) {
    byte[] header = header(HexFormat.of().toHexDigits((int) crc));
    return littleEndian(header.length + Short.BYTES + 2 * Integer.BYTES).put(header).putShort((short) 3).array();
  }

  private static ByteBuffer littleEndian(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
