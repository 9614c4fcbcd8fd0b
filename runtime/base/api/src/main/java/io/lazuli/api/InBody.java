package io.lazuli.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The component of a request is its body: a record that travels as a JSON object, or a {@code byte[]} as it is. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface InBody {

    /** What it means, for the reference. */
    String value() default "";

    /** Whether an empty body counts as {@code {}}. */
    boolean optional() default false;

    /** So large a body is taken even if the server's own limit is lower. */
    int maxBytes() default 0;
}
