package io.lazuli.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The command destroys or stops something in a cloud, or deploys without being asked again. On an option or parameter: it
 * does so if that is given. Its user must name the cloud, because a current context may have been forgotten.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface Destroys {}
