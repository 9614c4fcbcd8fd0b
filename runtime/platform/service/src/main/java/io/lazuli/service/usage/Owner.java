package io.lazuli.service.usage;

import java.util.Locale;

/** Who has used something. Text forms: {@code account/photos}, {@code deployment/shop}, {@code database/shop}. */
public record Owner(Kind kind, String name) {
    public enum Kind {
        ACCOUNT,
        DEPLOYMENT,
        DATABASE
    }

    public static Owner account(String name) {
        return new Owner(Kind.ACCOUNT, name);
    }

    public static Owner deployment(String name) {
        return new Owner(Kind.DEPLOYMENT, name);
    }

    public static Owner database(String name) {
        return new Owner(Kind.DATABASE, name);
    }

    /** Throws {@link IllegalArgumentException} unless given the text form. */
    public static Owner parse(String text) {
        for (Kind kind : Kind.values()) {
            Owner candidate = new Owner(kind, text.substring(text.indexOf('/') + 1));
            if (!candidate.name.isEmpty() && candidate.toString().equals(text)) {
                return candidate;
            }
        }
        throw new IllegalArgumentException("'" + text + "' is not account/NAME, deployment/NAME or database/NAME");
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + "/" + name;
    }
}
