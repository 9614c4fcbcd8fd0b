package io.lazuli.testkit;

import java.text.MessageFormat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.ResourceBundle;

/** Keeps an instance's log for the test, and prints it. */
final class TestLog implements System.Logger {

    private static final int MAX_LINES = 10_000;

    private final String name;
    private final Deque<String> lines = new ArrayDeque<>();

    TestLog(String name) {
        this.name = name;
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(Level level) {
        return level.getSeverity() >= Level.INFO.getSeverity() && level != Level.OFF;
    }

    @Override
    public synchronized void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
        if (!isLoggable(level)) {
            return;
        }
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
        }
        lines.add(message + (thrown == null ? "" : ": " + thrown));
        System.out.println(name + " " + level + " " + message);
        if (thrown != null) {
            thrown.printStackTrace(System.out);
        }
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String format, Object... values) {
        String message = values == null || values.length == 0 ? format : MessageFormat.format(format, values);
        log(level, bundle, message, (Throwable) null);
    }
}
