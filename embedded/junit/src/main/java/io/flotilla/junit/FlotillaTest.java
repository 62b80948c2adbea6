package io.flotilla.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a cluster on loopback, with free ports and temporary folders, and passes it to parameters of the type {@link TestCluster}.
 *
 * <p>The tests of an annotated class share the cluster and its data, and stopped nodes are restarted before each of them. An
 * annotated test method gets a cluster of its own. After a failure the folder is kept, and the failure names it.
 * With {@link SharedCluster}, several classes use one cluster.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(FlotillaExtension.class)
public @interface FlotillaTest {
  /** The number of nodes, from 1 to 9. Their ids are n1, n2 and so on. */
  int nodes() default 1;

  /**
   * Whether each node is a process of its own. Otherwise the nodes run in the test's JVM.
   * The launcher is taken from the unpacked archive that the system property {@code flotilla-junit.home} or the variable
   * {@code FLOTILLA_HOME} names, or else from the {@code PATH}. It uses the archive's runtime, or else the test's JDK.
   */
  boolean processes() default false;

  /** Lines in the format of {@code application.conf} for all nodes, such as {@code flotilla.cluster.groups = 3}. */
  String[] config() default {};

  /** The application's state machines. They need nodes in the test's JVM. */
  Machine[] machines() default {};

  /** A state machine that all nodes have. */
  @Target({})
  @Retention(RetentionPolicy.RUNTIME)
  @interface Machine {
    String name();

    /** A {@code StateMachine} with a constructor without parameters. */
    Class<?> type();
  }
}
