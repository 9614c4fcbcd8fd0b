package io.lazuli.api;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The field of a reply is a list, or a list of lists, whose innermost items may be {@code null}. */
@Retention(RetentionPolicy.RUNTIME)
public @interface NullItems {}
