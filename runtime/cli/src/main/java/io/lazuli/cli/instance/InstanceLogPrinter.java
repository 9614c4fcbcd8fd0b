package io.lazuli.cli.instance;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.Console;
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
        return admin.call(DeploymentApi.INSTANCES, ListInstances.of(deployment)).instances().stream()
                .map(Instance::shortName).toList();
    }

    void skipWritten(String instance) {
        // A negative offset counts from the end.
        offsets.put(instance, page(instance, -1).nextOffset());
    }

    void printNew(String instance, String prefix) {
        while (true) {
            long offset = offsets.getOrDefault(instance, 0L);
            DeploymentApi.Log page = page(instance, offset);
            String text = page.text();
            long next = page.nextOffset();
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

    private DeploymentApi.Log page(String instance, long offset) {
        return admin.call(DeploymentApi.LOG, new DeploymentApi.ReadLog(deployment, instance, offset, PAGE_BYTES));
    }
}
