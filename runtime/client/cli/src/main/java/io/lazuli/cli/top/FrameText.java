package io.lazuli.cli.top;

import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** A frame as tables for people. */
final class FrameText {

    private FrameText() {}

    /** All nodes, and the first {@code rows} of each other table. Empty tables are left out. */
    static String of(Frame frame, int rows) {
        long up = frame.nodes().stream().filter(node -> node.state().equals("up")).count();
        StringBuilder text = new StringBuilder("Cloud %s: %s, %d of %d nodes up"
                .formatted(frame.cloud(), frame.ready() ? "ready" : "not ready", up, frame.nodes().size()));
        frame.warnings().stream().limit(rows).forEach(warning -> text.append("\nWarning: ").append(warning));
        text.append(table(frame.nodes(), frame.nodes().size(), node -> new Object[] {
            node.id(), node.state(), number(node.cpuPercent()), bytes(node.heapBytes()), bytes(node.diskFreeBytes()),
            number(node.storagePerSecond()), number(node.webPerSecond())
        }, "NODE", "STATE", "CPU %", "HEAP", "DISK FREE", "STORAGE REQ/S", "WEB REQ/S"));
        text.append(table(frame.services(), frame.services().size(), service -> new Object[] {
            service.name(), number(service.requests().perSecond()), number(service.requests().errorsPerSecond()),
            mean(service.requests())
        }, "SERVICE", "REQ/S", "5XX/S", "MEAN MS"));
        text.append(table(frame.accounts(), rows, account -> new Object[] {
            account.name(), number(account.requestsPerSecond()), bytes(account.receivedBytesPerSecond()),
            bytes(account.sentBytesPerSecond())
        }, "ACCOUNT", "REQ/S", "IN/S", "OUT/S"));
        text.append(table(frame.queues(), rows, queue -> new Object[] {
            queue.name(), queue.messages(), number(queue.growthPerSecond()), queue.messages() == 0 ? "-" : queue.oldestSeconds()
        }, "QUEUE", "MESSAGES", "GROWTH/S", "OLDEST S"));
        boolean measured = frame.roles().stream().anyMatch(role -> role.residentBytes() != null);
        text.append(table(frame.roles(), rows, role -> new Object[] {
            role.name(), role.kind(), role.ready() + "/" + role.instances(), number(role.requests().perSecond()),
            number(role.requests().errorsPerSecond()), mean(role.requests()), measured ? number(role.cpuPercent()) : "",
            measured ? bytes(role.residentBytes()) : ""
        }, "ROLE", "KIND", "READY", "REQ/S", "5XX/S", "MEAN MS", measured ? "CPU %" : "", measured ? "MEMORY" : ""));
        return Console.plain(text.toString());
    }

    private static <T> String table(List<T> items, int rows, Function<T, Object[]> cells, String... header) {
        Table table = new Table(header);
        items.stream().limit(rows).map(cells).forEach(table::row);
        return items.isEmpty() ? "" : "\n\n" + table + (items.size() > rows ? "\nand " + (items.size() - rows) + " more" : "");
    }

    private static String mean(Frame.Requests requests) {
        return requests.perSecond() == 0 ? "-" : number(requests.meanMillis());
    }

    private static String number(Double value) {
        return value == null ? "-" : String.format(Locale.ROOT, "%.1f", value);
    }

    private static String bytes(Long count) {
        return count == null ? "-" : ByteCount.of(count);
    }
}
