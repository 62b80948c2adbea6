package io.flotilla.codec;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The level that introduced an encoded record. A record without this annotation belongs to level 1. A group below that
 * level refuses the record as a command, because its older replicas could not decode it. See docs/compatibility.md.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Since {
  int value();
}
