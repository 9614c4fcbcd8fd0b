package io.lazuli.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The values that a whole number in the path or the query may have. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Range {

    long min() default 0;

    /** An {@code int} ends at its own largest value. */
    long max() default Long.MAX_VALUE;

    /** What the error calls the number, if not by its name. */
    String label() default "";
}
