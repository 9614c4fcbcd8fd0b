package io.lazuli.testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class whose instance several tests share, such as a cloud. {@link Fixtures} creates the instance at its first use with
 * the constructor that has no parameters. It closes an {@link AutoCloseable} one at the end of its scope.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
public @interface Fixture {

    Scope value();

    /** The tests that share one instance. */
    enum Scope {
        /** A top-level test class shares it with its nested classes. */
        CLASS,
        /** All classes of the JVM share it. They may run at the same time, unless they hold a {@code @ResourceLock}. */
        JVM
    }
}
