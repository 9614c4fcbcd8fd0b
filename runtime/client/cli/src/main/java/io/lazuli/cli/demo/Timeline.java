package io.lazuli.cli.demo;

import io.lazuli.cli.local.CloudStarter;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.OptionalLong;

/** The steps of a demonstration, each told with the time since its beginning. */
final class Timeline {

    private final Console console;
    private final long beganNanos = System.nanoTime();

    Timeline(Console console) {
        this.console = console;
    }

    void started(CloudStarter.Result cloud) {
        step("%d nodes ready after %.1f s: %s".formatted(
                cloud.nodes().size(), cloud.millis() / 1000.0, String.join(", ", cloud.nodes().stream()
                        .map(node -> node.id() + " (pid " + node.process().map(ProcessHandle::pid).orElse(0L) + ")").toList())));
    }

    void step(String text) {
        console.print(stamped(text));
    }

    void alarm(String text) {
        console.print(console.red(stamped(text)));
    }

    void progress(String text) {
        console.progress(stamped(text));
    }

    void kill(LocalNode victim, String remark) {
        ProcessHandle process = victim.process().orElseThrow(() -> new CliException(victim.id() + " has ended by itself"));
        alarm("kill -9 " + process.pid() + "  (" + victim.id() + ", " + remark + ")");
        process.destroyForcibly();
    }

    long millis() {
        return (System.nanoTime() - beganNanos) / 1_000_000;
    }

    static String seconds(OptionalLong millis) {
        return millis.isPresent() ? "%.1f s".formatted(millis.getAsLong() / 1000.0) : "never";
    }

    private String stamped(String text) {
        return "%6.1f s  %s".formatted(millis() / 1000.0, text);
    }
}
