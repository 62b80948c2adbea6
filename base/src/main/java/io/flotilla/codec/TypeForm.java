package io.flotilla.codec;

/** The forms call each other through this class, because a call through an interface with many implementations is slower. */
abstract class TypeForm implements Form {
  @Override
  public abstract void write(ByteWriter out, Object value);

  @Override
  public abstract Object read(ByteReader in) throws MalformedException;
}
