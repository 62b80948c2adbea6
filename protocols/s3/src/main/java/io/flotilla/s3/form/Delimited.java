package io.flotilla.s3.form;

import io.flotilla.s3.body.BlockInputStream;
import io.flotilla.s3.wire.S3Error;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.util.Arrays;

/** A request's body, which is read from one delimiter to the next. */
final class Delimited {
  private static final int BUFFER_BYTES = 32 << 10;

  private final InputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int next;
  private int end;

  Delimited(InputStream in) {
    this.in = in;
  }

  /** The bytes before the delimiter. At their end, the delimiter has been read too. */
  Stretch upTo(byte[] delimiter) {
    return new Stretch(delimiter);
  }

  /** Stops after {@code most} bytes. */
  byte[] readUpTo(byte[] delimiter, int most) {
    try {
      return upTo(delimiter).readNBytes(most);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  boolean skipIfNext(byte[] text) {
    require(text.length);
    boolean isNext = isAt(next, text);
    next += isNext ? text.length : 0;
    return isNext;
  }

  /** Lets the connection take another request, unless the rest is longer than this. */
  void skipRest(int mostBytes) {
    for (int skipped = 0; skipped <= mostBytes; skipped += end) {
      next = end;
      if (!fill()) {
        return;
      }
    }
  }

  private boolean isAt(int position, byte[] text) {
    return buffer[position] == text[0] && Arrays.equals(buffer, position, position + text.length, text, 0, text.length);
  }

  private void require(int bytes) {
    while (end - next < bytes) {
      if (!fill()) {
        throw S3Error.MALFORMED_POST_REQUEST.because("The form ends before its last boundary");
      }
    }
  }

  /** Returns false at the end of the body. */
  private boolean fill() {
    System.arraycopy(buffer, next, buffer, 0, end - next);
    end -= next;
    next = 0;
    try {
      int count = in.read(buffer, end, buffer.length - end);
      end += Math.max(0, count);
      return count >= 0;
    } catch (SocketTimeoutException _) {
      throw S3Error.REQUEST_TIMEOUT.because("The client stopped sending within the form");
    } catch (IOException broken) {
      throw S3Error.INCOMPLETE_BODY.because("The form is truncated: " + broken.getMessage());
    }
  }

  final class Stretch extends BlockInputStream {
    private final byte[] delimiter;
    private boolean hasEnded;

    private Stretch(byte[] delimiter) {
      this.delimiter = delimiter;
    }

    @Override
    protected int readSome(byte[] bytes, int offset, int most) {
      hasEnded = hasEnded || skipIfNext(delimiter);
      if (hasEnded) {
        return -1;
      }
      int limit = next + Math.min(most, end - next - delimiter.length + 1);
      int stop = next + 1;
      while (stop < limit && !isAt(stop, delimiter)) {
        stop++;
      }
      int count = stop - next;
      System.arraycopy(buffer, next, bytes, offset, count);
      next = stop;
      return count;
    }
  }
}
