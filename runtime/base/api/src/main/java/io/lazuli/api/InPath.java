package io.lazuli.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The component of a request stands in the path, at its name in braces. It is a {@code String} or an {@code int}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface InPath {

    /** What it means, for the reference. */
    String value() default "";
}
