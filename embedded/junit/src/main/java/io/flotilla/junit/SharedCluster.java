package io.flotilla.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Makes a class share its cluster, and the data in it, with all classes that have this annotation and an equal
 * {@link FlotillaTest}. The cluster runs until all tests have ended. Such classes never run at the same time.
 *
 * <p>In a test of Spring, the cluster starts before the application context, which gets the property {@code flotilla.urls}.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(FlotillaExtension.class)
@ResourceLock("io.flotilla.junit.SharedCluster")
public @interface SharedCluster {}
