package io.lazuli.identity.directory;

import java.util.Locale;

/** Reads the {@link StoredName} of a kind of fact or ticket. */
public final class StoredNames {

    private StoredNames() {}

    /** @throws IllegalArgumentException if the class has none */
    public static String of(Class<?> kind) {
        StoredName name = kind.getAnnotation(StoredName.class);
        if (name == null) {
            throw new IllegalArgumentException(kind + " has no @StoredName");
        }
        return name.value();
    }

    /** The name as backups and messages have it. */
    public static String inLowerCase(Class<?> kind) {
        return of(kind).toLowerCase(Locale.ROOT);
    }
}
