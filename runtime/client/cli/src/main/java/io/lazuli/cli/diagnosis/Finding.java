package io.lazuli.cli.diagnosis;

import java.util.Locale;

/** What is wrong, what it leads to, and what to do. {@code node} is empty if it concerns no single node. */
public record Finding(Severity severity, Check check, String node, String problem, String consequence, String remedy) {

    /** The worst first. Exit codes 1 and 2 mean the same for all commands. */
    public enum Severity {
        FAILURE(4), WARNING(3), NOTE(0);

        private final int exitCode;

        Severity(int exitCode) {
            this.exitCode = exitCode;
        }

        public int exitCode() {
            return exitCode;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
