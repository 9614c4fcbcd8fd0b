package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.role.Components;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** A role while it is parsed: its keys in the {@code service.conf}, and the values of the rows that were read so far. */
final class RoleDraft extends SettingsReader {

    /** What a role's reader needs to know of its package. */
    record Context(SettingsReader top, ImageLock lock, ServiceConf.DefaultCode defaultCode) {}

    private final ConfigObject keys;
    private final Context context;
    private RoleSpec spec = RoleKey.DEFAULTS;

    RoleDraft(String name, ConfigObject keys, Context context) {
        super(keys.atPath("roles." + name), "roles." + name + ".");
        this.keys = keys;
        this.context = context;
        set("name", name);
    }

    void set(String path, Object value) {
        spec = Components.with(spec, path, value);
    }

    RoleSpec spec() {
        return spec;
    }

    RoleOptions options() {
        return spec.options();
    }

    ConfigObject keys() {
        return keys;
    }

    Context context() {
        return context;
    }

    boolean is(RoleKind... kinds) {
        return List.of(kinds).contains(spec.kind());
    }

    /** The names within a key; none unless it is an object. */
    Set<String> entries(String key) {
        return keys.get(key) instanceof ConfigObject block ? block.keySet() : Set.of();
    }

    /** What the lock says of its image. */
    Optional<ImageLock.Entry> image() {
        return Optional.of(options().image().reference()).filter(reference -> !reference.isEmpty())
                .map(context.lock().images()::get);
    }

    /** Reports an {@link IllegalArgumentException} of the parser as a wrong value of the key. */
    <T> T parsed(String key, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw wrong(key, e.getMessage());
        }
    }

    /** @param rows the name of the entry's rows in the table, such as {@code volumes.NAME} */
    void refuseUnknownKeys(String entry, ConfigObject block, String rows) {
        Set<String> known = RoleKeyTable.namesIn(rows);
        block.keySet().stream().filter(key -> !known.contains(key)).sorted().findFirst().ifPresent(key -> {
            throw wrong(entry, "has the unknown key '" + key + "'; known are " + String.join(", ", known));
        });
    }
}
