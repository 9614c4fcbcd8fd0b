package io.lazuli.systemtest.workflows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/**
 * The JavaScript workers of {@link DurableEntityTrialIT}, one process for each node. Each kills itself in the middle of a batch,
 * after a random number of operations. For one thread.
 */
final class BankWorkers implements AutoCloseable {

    private static final int MIN_OPERATIONS = 50;
    private static final int MAX_OPERATIONS = 600;
    private static final int EXIT_BY_SIGKILL = 137;

    private final List<String> nodes;
    private final Function<String, ProcessBuilder> programAtNode;
    private final Random random;
    private final Map<String, Process> processes = new HashMap<>();
    private int kills;

    BankWorkers(List<String> nodes, Function<String, ProcessBuilder> programAtNode, long seed) {
        this.nodes = nodes;
        this.programAtNode = programAtNode;
        this.random = new Random(seed);
    }

    void startMissing() {
        for (String node : nodes) {
            Process last = processes.get(node);
            if (last == null || !last.isAlive()) {
                kills += last != null && last.exitValue() == EXIT_BY_SIGKILL ? 1 : 0;
                processes.put(node, start(node));
            }
        }
    }

    void kill(String node) {
        processes.get(node).destroyForcibly().onExit().join();
    }

    /** How many were replaced after a SIGKILL. */
    int kills() {
        return kills;
    }

    @Override
    public void close() {
        processes.keySet().forEach(this::kill);
    }

    private Process start(String node) {
        ProcessBuilder builder = programAtNode.apply(node);
        builder.command().add(Integer.toString(random.nextInt(MIN_OPERATIONS, MAX_OPERATIONS)));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
