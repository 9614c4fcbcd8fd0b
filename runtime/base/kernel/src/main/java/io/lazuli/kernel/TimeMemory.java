package io.lazuli.kernel;

import java.util.ArrayList;
import java.util.List;

/**
 * What a node remembers of time over its restarts, and whether the dates that it has seen can be believed. A wrong
 * clock and a long holiday look alike: the date is far later than when the node was last there. So each such jump is
 * written down, and is believed when the node has run for {@link #DAY_MILLIS} since. Time that the node runs counts,
 * not dates, which a wrong clock makes up.
 *
 * @param runningMillis for how long the node has run, all its lives together
 * @param lastMillis the latest date
 * @param jumps those not yet believed, oldest first; at most {@link #MAX_JUMPS}
 */
public record TimeMemory(long runningMillis, long lastMillis, List<Jump> jumps) {

    public static final long DAY_MILLIS = 86_400_000;
    /** A smaller step is none: a restart, or a clock that is set right. */
    public static final long MIN_JUMP_MILLIS = 600_000;
    static final int MAX_JUMPS = 32;

    /** @param atRunningMillis when, in running time; {@code beforeMillis} the date before it */
    public record Jump(long atRunningMillis, long beforeMillis) {}

    public TimeMemory {
        jumps = List.copyOf(jumps);
    }

    /** Of the node that founds a cloud: nothing can have ended yet. */
    public static TimeMemory ofFounder(long nowMillis) {
        return new TimeMemory(0, nowMillis, List.of());
    }

    /** Of a node that has data, or comes to a cloud that has, and does not know of what time. */
    public static TimeMemory unknown(long nowMillis) {
        return new TimeMemory(0, nowMillis, List.of(new Jump(0, 0)));
    }

    /** Time went on by {@code elapsedMillis}, and it is {@code nowMillis}, which may be a jump. */
    TimeMemory goOn(long elapsedMillis, long nowMillis) {
        long running = runningMillis + elapsedMillis;
        List<Jump> held = new ArrayList<>(jumps);
        held.removeIf(jump -> running - jump.atRunningMillis >= DAY_MILLIS);
        if (nowMillis - lastMillis - elapsedMillis > MIN_JUMP_MILLIS) {
            // The last of too many takes the new one in: held as long as the new, from as early as the old.
            long before = held.size() < MAX_JUMPS ? lastMillis : held.removeLast().beforeMillis;
            held.add(new Jump(running, before));
        }
        return new TimeMemory(running, nowMillis, held);
    }

    /** Another member's time has gone on to {@code settledMillis} without a jump, while this node was off, perhaps. */
    TimeMemory learn(long settledMillis) {
        if (jumps.isEmpty() || settledMillis <= jumps.getFirst().beforeMillis) {
            return this;
        }
        return new TimeMemory(runningMillis, lastMillis, lastMillis - settledMillis <= MIN_JUMP_MILLIS
                ? List.of()
                : jumps.stream()
                        .map(jump -> new Jump(jump.atRunningMillis, Math.max(jump.beforeMillis, settledMillis)))
                        .toList());
    }

    /** The latest date that is believed. */
    long settledMillis() {
        return jumps.isEmpty() ? lastMillis : Math.min(lastMillis, jumps.getFirst().beforeMillis);
    }

    /**
     * A clock that is behind this is the one that is wrong. Nothing is known in a node's first day, which may have
     * begun with a wrong clock.
     */
    long certainMillis() {
        return runningMillis < DAY_MILLIS ? 0 : settledMillis();
    }

    /** One line each: {@code running N}, {@code last N}, {@code jump N N}. */
    public String text() {
        StringBuilder text = new StringBuilder("running " + runningMillis + "\nlast " + lastMillis + "\n");
        jumps.forEach(jump -> text.append("jump " + jump.atRunningMillis + " " + jump.beforeMillis + "\n"));
        return text.toString();
    }

    /**
     * Lines of other names are passed by.
     *
     * @throws IllegalArgumentException if it is no such text
     */
    public static TimeMemory parse(String text) {
        long running = -1;
        long last = -1;
        List<Jump> jumps = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String[] words = line.strip().split(" ");
            switch (words[0]) {
                case "running" -> running = number(words, 1);
                case "last" -> last = number(words, 1);
                case "jump" -> jumps.add(new Jump(number(words, 1), number(words, 2)));
                default -> { }
            }
        }
        if (running < 0 || last < 0) {
            throw new IllegalArgumentException("no memory of time: " + text);
        }
        return new TimeMemory(running, last, jumps);
    }

    private static long number(String[] words, int at) {
        if (words.length <= at) {
            throw new IllegalArgumentException("a number is missing behind " + words[0]);
        }
        return Long.parseLong(words[at]);
    }
}
