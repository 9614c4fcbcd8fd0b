package io.lazuli.fabric.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.conf.RoleKey;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;

/** Stores a role that differs from the default in one component of its options. */
final class StoredOptions {

    private StoredOptions() {}

    /** The fields that the component adds to the stored options. The role must read back equal. */
    static ObjectNode of(String component, Object value) {
        List<RoleSpec> roles = List.of(RoleKey.DEFAULTS.withOptions(RoleOptions.NONE.withOwnHeap().with(component, value)));
        ArrayNode stored = RoleFormat.write(roles);
        assertEquals(roles, RoleFormat.read(stored));
        return ((ObjectNode) stored.get(0).get("options"))
                .remove(List.of("command", "healthPath", "startTimeoutMillis", "heartbeatTimeoutMillis", "ownHeap", "routes"));
    }
}
