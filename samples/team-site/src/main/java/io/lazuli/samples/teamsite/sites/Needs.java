package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.sites.Right;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The right that a route with {@code {site}} needs. Without this, a GET needs {@code READ} and all else {@code EDIT}. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Needs {

    Right value();
}
