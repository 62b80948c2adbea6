package io.flotilla.codec;

import java.util.function.Function;

/** A component type that is encoded as text, such as a reference to an actor. */
public record TextForm<A>(Class<A> type, Function<? super A, String> toText, Function<String, ? extends A> fromText) implements Form {
  @Override
  public void write(ByteWriter out, Object value) {
    ValueForm.writeText(out, toText.apply(type.cast(value)));
  }

  @Override
  public Object read(ByteReader in) throws MalformedException {
    return fromText.apply(ValueForm.readText(in));
  }
}
