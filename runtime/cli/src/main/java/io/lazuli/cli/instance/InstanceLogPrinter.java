package io.lazuli.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.deployment.PsCommand;
import io.lazuli.cli.terminal.Console;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints what the instances of a deployment have written since the last call. */
public final class InstanceLogPrinter {
    private static final int PAGE_BYTES = 64 * 1024;

    private final AdminClient admin;
    private final Console console;
    private final String deployment;
    private final Map<String, Long> offsets = new HashMap<>();

    public InstanceLogPrinter(AdminClient admin, Console console, String deployment) {
        this.admin = admin;
        this.console = console;
        this.deployment = deployment;
    }

    /** Each as {@code ROLE/INDEX}. */
    List<String> instances() {
        List<String> names = new ArrayList<>();
        admin.get("/instances?deployment=" + AdminClient.encode(deployment)).path("instances")
                .forEach(instance -> names.add(PsCommand.instanceName(instance)));
        return names;
    }

    void skipWritten(String instance) {
        // A negative offset counts from the end.
        offsets.put(instance, page(instance, -1).path("nextOffset").asLong());
    }

    void printNew(String instance, String prefix) {
        while (true) {
            long offset = offsets.getOrDefault(instance, 0L);
            JsonNode page = page(instance, offset);
            String text = page.path("text").asText("");
            long next = page.path("nextOffset").asLong(offset);
            offsets.put(instance, next);
            if (!text.isEmpty()) {
                console.printRaw(
                        prefix.isEmpty() ? text : text.lines().map(line -> prefix + line + "\n").collect(Collectors.joining()));
            }
            if (text.isEmpty() || next == offset) {
                return;
            }
        }
    }

    private JsonNode page(String instance, long offset) {
        return admin.get(CloudCommand.deploymentPath(deployment) + "/logs?instance=" + AdminClient.encode(instance)
                + "&offset=" + offset + "&maxBytes=" + PAGE_BYTES);
    }
}
