package io.lazuli.volume.snapshot;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * A semaphore at which projects take turns, however many threads of one project wait. A permit cannot be taken back, so a project
 * that holds none may overdraw the capacity up to a ceiling. Then another project's long work does not hold it up. Any thread.
 */
public final class ProjectPermits {

    /** To be closed once. */
    public interface Permit extends AutoCloseable {

        @Override
        void close();
    }

    private static final class Request {
        final String project;
        final int units;
        boolean isGranted;

        Request(String project, int units) {
            this.project = project;
            this.units = units;
        }
    }

    private final int capacity;
    private final int ceiling;
    /** By project. The first has the next turn. No queue is empty. */
    private final SequencedMap<String, Deque<Request>> waiting = new LinkedHashMap<>();
    private final Map<String, Integer> heldByProject = new HashMap<>();
    private int heldUnits;

    /** @param ceiling at least the capacity. One project alone never gets beyond the capacity */
    public ProjectPermits(int capacity, int ceiling) {
        this.capacity = capacity;
        this.ceiling = ceiling;
    }

    /**
     * Blocks, and is empty after the timeout.
     *
     * @param units more than the capacity count as the capacity
     */
    public synchronized Optional<Permit> acquire(String project, int units, Duration timeout) throws InterruptedException {
        Request request = new Request(project, Math.min(units, capacity));
        waiting.computeIfAbsent(project, key -> new ArrayDeque<>()).add(request);
        grant();
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        try {
            while (!request.isGranted && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            end(request);
            throw e;
        }
        if (!request.isGranted) {
            end(request);
            return Optional.empty();
        }
        return Optional.of(() -> end(request));
    }

    private synchronized void end(Request request) {
        if (request.isGranted) {
            heldUnits -= request.units;
            heldByProject.computeIfPresent(request.project, (key, held) -> held == request.units ? null : held - request.units);
        } else {
            waiting.get(request.project).remove(request);
            waiting.values().removeIf(Deque::isEmpty);
        }
        grant();
    }

    private void grant() {
        for (Optional<Request> next = next(); next.isPresent(); next = next()) {
            Request request = next.get();
            Deque<Request> rest = waiting.remove(request.project);
            rest.removeFirst();
            if (!rest.isEmpty()) {
                waiting.put(request.project, rest);
            }
            request.isGranted = true;
            heldUnits += request.units;
            heldByProject.merge(request.project, request.units, Integer::sum);
            notifyAll();
        }
    }

    /** Projects that hold nothing come first. Nobody passes the request whose turn it is, so small ones starve no large one. */
    private Optional<Request> next() {
        List<Request> firsts = waiting.values().stream().map(Deque::getFirst).toList();
        Optional<Request> newcomer = firsts.stream().filter(first -> !heldByProject.containsKey(first.project)).findFirst();
        return newcomer.or(() -> firsts.stream().findFirst())
                .filter(request -> heldUnits + request.units <= (newcomer.isPresent() ? ceiling : capacity));
    }
}
