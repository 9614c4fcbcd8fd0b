package io.lazuli.api;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The field of a reply is written as {@code null} if it has no value. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Nullable {}
