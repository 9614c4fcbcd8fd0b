package io.lazuli.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The component of a request is a parameter of the query: a {@code String}, {@code Integer}, {@code Long}, {@code Boolean} or
 * enum, which is null if it is not given and has no fallback. A {@code List<String>} takes a parameter that may be repeated. A
 * record stands for its own components.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface InQuery {

    String NO_FALLBACK = "\0";

    /** What it means, for the reference. */
    String value() default "";

    /** The parameter's name, if it is not the component's. */
    String name() default "";

    /** What the server takes if the parameter is not given. */
    String fallback() default NO_FALLBACK;

    /** Whether an empty value counts as not given. That is always so for an enum. */
    boolean ignoresEmpty() default false;
}
