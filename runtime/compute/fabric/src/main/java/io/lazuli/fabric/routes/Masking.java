package io.lazuli.fabric.routes;

import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.config.Secrets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Hides the plain settings that look like secrets. Pure. */
final class Masking {

    /** Differs from {@link Redactor#HIDDEN}, because clients compare the values of a difference. */
    private static final String CHANGED = "[hidden, changed]";
    /** A shorter value would match harmless text. */
    private static final int MIN_SEARCHED_CHARS = 6;

    private Masking() {}

    static boolean hides(String name, String value) {
        return Secrets.isMasked(name, value);
    }

    /** If one of the two values looks like a secret, the other one may be one too. */
    static UpdateApi.Difference difference(UpdateApi.Difference plain) {
        String property = plain.key().substring(plain.key().indexOf('.') + 1);
        String name = property.startsWith(Overrides.SETTINGS) ? property : "";
        String before = plain.before();
        String after = plain.after();
        if (!(before != null && hides(name, before)) && !(after != null && hides(name, after))) {
            return plain;
        }
        String hiddenAfter = before == null || before.equals(after) ? Redactor.HIDDEN : CHANGED;
        return new UpdateApi.Difference(
                plain.key(), before == null ? null : Redactor.HIDDEN, after == null ? null : hiddenAfter, plain.overridden());
    }

    /** For the error of a version, in which its code may have quoted a setting. */
    static String text(String text, Overrides overrides) {
        List<String> hidden = overrides.settings().values().stream().flatMap(own -> own.entrySet().stream())
                .filter(setting -> setting.getValue().length() >= MIN_SEARCHED_CHARS)
                .filter(setting -> hides(setting.getKey(), setting.getValue())).map(Map.Entry::getValue)
                .sorted(Comparator.comparingInt(String::length).reversed()).toList();
        String masked = text;
        for (String value : hidden) {
            masked = masked.replace(value, Redactor.HIDDEN);
        }
        return masked;
    }
}
