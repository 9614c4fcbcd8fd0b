package io.lazuli.cli.instance;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.terminal.Console;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;

/** Prints what the instances of a deployment have written since the last call. */
public final class InstanceLogPrinter {
    private static final int PAGE_BYTES = 64 * 1024;
    private static final int GROWTH = 8;

    private final AdminClient admin;
    private final Console console;
    private final String deployment;
    private final Map<String, Long> offsets = new HashMap<>();
    private boolean hasPrinted;

    public InstanceLogPrinter(AdminClient admin, Console console, String deployment) {
        this.admin = admin;
        this.console = console;
        this.deployment = deployment;
    }

    /** Each as {@code ROLE/INDEX}. One that is done is left out while the node with its log is away. */
    List<String> instances() {
        return admin.call(DeploymentApi.INSTANCES, ListInstances.of(deployment)).instances().stream()
                .filter(one -> !one.hasFinished() || hasLog(one.shortName())).map(Instance::shortName).distinct().toList();
    }

    /** Whether the cloud knows where the log of this instance is, which need not run any more. */
    boolean hasLog(String instance) {
        return Lookup.found(() -> page(instance, -1)).isPresent();
    }

    boolean hasPrinted() {
        return hasPrinted;
    }

    void skipWritten(String instance) {
        // A negative offset counts from the end.
        offsets.put(instance, page(instance, -1).nextOffset());
    }

    void printNew(String instance, String prefix) {
        printNew(instance, prefix, LogWindow.ALL);
    }

    /** The number of lines applies to the first call for an instance. */
    void printNew(String instance, String prefix, LogWindow window) {
        if (window.lastLines() != null && !offsets.containsKey(instance)) {
            print(lastLines(instance, window), prefix);
        } else {
            read(instance, offsets.getOrDefault(instance, 0L), window, (lines, next) -> {
                print(lines, prefix);
                offsets.put(instance, next);
            });
        }
    }

    /** Reads ever larger ends of the log, until one has enough lines or the next has no more. */
    private List<String> lastLines(String instance, LogWindow window) {
        int found = -1;
        for (long bytes = PAGE_BYTES; ; bytes *= GROWTH) {
            Deque<String> last = new ArrayDeque<>();
            read(instance, -bytes, window, (lines, next) -> {
                last.addAll(lines);
                while (last.size() > window.lastLines()) {
                    last.removeFirst();
                }
                offsets.put(instance, next);
            });
            if (last.size() == window.lastLines() || last.size() <= found || bytes >= offsets.get(instance)) {
                return List.copyOf(last);
            }
            found = last.size();
        }
    }

    /** Hands over the wanted lines of each page, and the offset behind it. */
    private void read(String instance, long from, LogWindow window, ObjLongConsumer<List<String>> pages) {
        boolean all = window.since().equals(Instant.MIN);
        boolean wanted = all;
        for (long offset = from; ; ) {
            DeploymentApi.Log page = page(instance, offset);
            List<String> lines = new ArrayList<>();
            for (String line : page.text().split("(?<=\n)")) {
                wanted = all || LogWindow.timeOf(line).map(time -> !time.isBefore(window.since())).orElse(wanted);
                if (wanted && !line.isEmpty()) {
                    lines.add(line);
                }
            }
            pages.accept(lines, page.nextOffset());
            if (page.text().isEmpty() || page.nextOffset() == offset) {
                return;
            }
            offset = page.nextOffset();
        }
    }

    private void print(List<String> lines, String prefix) {
        String text = String.join("", lines);
        if (!text.isEmpty()) {
            hasPrinted = true;
            console.printRaw(
                    prefix.isEmpty() ? text : text.lines().map(line -> prefix + line + "\n").collect(Collectors.joining()));
        }
    }

    private DeploymentApi.Log page(String instance, long offset) {
        return admin.call(DeploymentApi.LOG, new DeploymentApi.ReadLog(deployment, instance, offset, PAGE_BYTES));
    }
}
