package io.flotilla.codec;

/** The encoding of one type. */
interface Form {
  void write(ByteWriter out, Object value);

  Object read(ByteReader in) throws MalformedException;
}
