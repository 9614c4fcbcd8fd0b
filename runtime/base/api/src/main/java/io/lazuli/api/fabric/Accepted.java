package io.lazuli.api.fabric;

import io.lazuli.api.Omittable;
import java.util.List;

/**
 * A change of a deployment is durable.
 *
 * @param effect {@code created}, {@code updating}, {@code cancelling} or {@code unchanged}
 * @param warnings sentences about what will not work as it was asked for; absent if there are none
 */
public record Accepted(String effect, int version, @Omittable List<String> warnings) implements Deployed {

    /** How the warning ends that names a database which the change has created. */
    public static final String CREATED_DATABASE = " did not exist, so it was created empty";

    public Accepted {
        warnings = warnings == null || warnings.isEmpty() ? null : List.copyOf(warnings);
    }

    public Accepted(String effect, int version) {
        this(effect, version, null);
    }
}
