package io.flotilla.codec;

import java.io.UncheckedIOException;
import java.util.List;

/**
 * Converts values of one type to bytes and back. The type is a record, or a sealed interface of records. A component may be a {@code boolean},
 * {@code int}, {@code long}, {@code double}, {@code String}, {@code byte[]}, {@code Duration}, {@code UUID}, an enum, another such type, or an
 * {@code Optional}, {@code List}, {@code SortedSet} or {@code SortedMap} of these.
 *
 * <p>Equal values give equal bytes, so replicas with equal states write equal snapshots. This is why unsorted sets and maps are refused. The
 * order of components is part of the format, and so are the names of enum constants and of the records of a sealed interface. Thread-safe.
 */
public final class RecordCodec<T> {
  private static final int EXPECTED_BYTES = 256;

  private final Class<T> type;
  private final Form form;

  private RecordCodec(Class<T> type, Form form) {
    this.type = type;
    this.form = form;
  }

  /**
   * Creates the codec of a type. Create it once and keep it.
   *
   * @param more further types that a component may have
   * @throws IllegalArgumentException a component has a type that cannot be encoded
   */
  public static <T> RecordCodec<T> of(Class<T> type, TextForm<?>... more) {
    return new RecordCodec<>(type, new Forms(List.of(more)).of(type));
  }

  public byte[] encode(T value) {
    ByteWriter out = new ByteWriter(EXPECTED_BYTES);
    form.write(out, value);
    return out.toByteArray();
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws MalformedException the bytes have another format, or the record's constructor refuses the values
   */
  public T decode(byte[] bytes) throws MalformedException {
    return decode(bytes, Level.HIGHEST);
  }

  /** Decodes like a program whose highest level is {@code level}: a case with a higher {@link Since} is malformed. */
  public T decode(byte[] bytes, int level) throws MalformedException {
    ByteReader in = new ByteReader(bytes, level);
    T value = type.cast(form.read(in));
    in.expectEnd();
    return value;
  }

  /** Like {@link #decode}, for bytes that can be malformed only by a bug. */
  public T decodeTrusted(byte[] bytes) {
    try {
      return decode(bytes);
    } catch (MalformedException e) {
      throw new UncheckedIOException(e);
    }
  }
}
