package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import java.util.ArrayList;
import java.util.List;

/** The stored form of {@link VolumeOptions}, within a role's options. A role that uses none of them stores nothing. */
final class VolumeFormat {

    private VolumeFormat() {}

    static void writeOptions(ObjectNode options, VolumeOptions volumes) {
        if (volumes.equals(VolumeOptions.NONE)) {
            return;
        }
        ArrayNode mounts = options.putObject("volumes").put("stopFirst", volumes.stopFirst())
                .put("ownerRole", volumes.ownerRole()).put("ownerIndex", volumes.ownerIndex()).putArray("mounts");
        volumes.mounts().forEach(mount ->
                mounts.addObject().put("name", mount.name()).put("path", mount.path()).put("sizeBytes", mount.sizeBytes()));
    }

    static VolumeOptions options(JsonNode options) {
        JsonNode json = options.get("volumes");
        if (json == null) {
            return VolumeOptions.NONE;
        }
        List<VolumeMount> mounts = new ArrayList<>();
        field(json, "mounts").forEach(mount ->
                mounts.add(new VolumeMount(text(mount, "name"), text(mount, "path"), number(mount, "sizeBytes"))));
        return new VolumeOptions(
                mounts, field(json, "stopFirst").asBoolean(), text(json, "ownerRole"), (int) number(json, "ownerIndex"));
    }
}
