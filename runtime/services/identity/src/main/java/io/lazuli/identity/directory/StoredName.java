package io.lazuli.identity.directory;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name of a kind of fact or ticket in row keys, backups, error codes and the derivation of sealing keys. It never changes,
 * also when its class is renamed.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface StoredName {

    String value();
}
