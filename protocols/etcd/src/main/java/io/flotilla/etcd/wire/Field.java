package io.flotilla.etcd.wire;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A component of a message. Its type is {@code long}, {@code boolean}, {@code byte[]}, {@code String}, an enum, an
 * {@code Optional} of a message, or a {@code List} of any of these. An enum's numbers are its ordinals, and its last
 * constant stands for all unknown numbers.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
@interface Field {
  /** The number in the protocol. */
  int value();

  /** The name in the protocol, unless it is the component's name with underscores. */
  String name() default "";

  /** JSON has such a number without quotes. */
  boolean has32Bits() default false;
}
