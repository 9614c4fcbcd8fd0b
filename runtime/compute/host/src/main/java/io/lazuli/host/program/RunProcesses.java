package io.lazuli.host.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds all processes of a run: those with its {@link ProcessMark}, their children, and the members of their sessions. Other
 * processes of the machine are read only once. Any thread; blocks.
 */
final class RunProcesses {

    private static final Path PROC = Path.of("/proc");
    /** Of one look. A process that ends during a pass may have left a child that the pass has not listed. */
    private static final int MAX_PASSES = 5;

    /** A process or thread as its file {@code stat} describes it, see proc(5). */
    record Task(long pid, char state, long parent, long session, int threads, long startTicks) {

        /** Counted from the field after the name. */
        private static final int SESSION = 3;
        private static final int THREADS = 17;
        private static final int START = 19;

        static Optional<Task> read(Path directory) {
            try {
                String stat = Files.readString(directory.resolve("stat"), StandardCharsets.ISO_8859_1);
                String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", START + 2);
                return fields.length <= START ? Optional.empty() : Optional.of(new Task(
                        pidOf(directory), fields[0].charAt(0), Long.parseLong(fields[1]), Long.parseLong(fields[SESSION]),
                        Integer.parseInt(fields[THREADS]), Long.parseLong(fields[START])));
            } catch (IOException gone) {
                return Optional.empty();
            }
        }

        /** A process whose first thread has ended looks like a zombie. */
        boolean isAlive() {
            return (state != 'Z' && state != 'X') || threads > 1;
        }
    }

    private record MarkTest(Predicate<Path> isMarked) {}

    private final MarkTest markTest;
    private Map<Long, Task> members = new HashMap<>();
    /** With the inode of their directory in {@code /proc}. A process that reuses the pid has another. */
    private Map<Long, Object> strangers = Map.of();

    RunProcesses(Predicate<ProcessMark> marks) {
        this(new MarkTest(process -> ProcessMark.read(process).filter(marks).isPresent()));
    }

    private RunProcesses(MarkTest markTest) {
        this.markTest = markTest;
    }

    /** For another kind of mark. The test gets the directory of a process. */
    static RunProcesses matching(Predicate<Path> isMarked) {
        return new RunProcesses(new MarkTest(isMarked));
    }

    /** Adds a process without the mark. Earlier looks have taken it and its children for strangers. */
    synchronized void add(long pid) {
        strangers = Map.of();
        Task.read(PROC.resolve(Long.toString(pid))).ifPresent(task -> members.put(pid, task));
    }

    /** Those that are alive. */
    synchronized List<Task> look() throws IOException {
        boolean settled = false;
        for (int passes = 0; passes < MAX_PASSES && !settled; passes++) {
            settled = pass();
        }
        return members.values().stream().filter(Task::isAlive).toList();
    }

    /** Sends SIGKILL to all, and returns whether any was alive. */
    boolean kill() throws IOException {
        return killExcept(0);
    }

    boolean killExcept(long sparedPid) throws IOException {
        List<Task> alive = look().stream().filter(task -> task.pid() != sparedPid).toList();
        // A handle is bound to its process, but the pid may have gone to another since the look.
        alive.forEach(task -> ProcessHandle.of(task.pid())
                .filter(handle -> Task.read(PROC.resolve(Long.toString(task.pid())))
                        .filter(now -> now.startTicks() == task.startTicks()).isPresent())
                .ifPresent(ProcessHandle::destroyForcibly));
        return !alive.isEmpty();
    }

    /** Whether a signal has stopped it, as opposed to a debugger. */
    static boolean isStoppedBySignal(long pid) {
        return Task.read(PROC.resolve(Long.toString(pid))).filter(task -> task.state() == 'T').isPresent();
    }

    /** Whether each thread of the process is stopped or has ended. */
    static boolean isStopped(long pid) throws IOException {
        Path threads = PROC.resolve(pid + "/task");
        try {
            return numbered(threads).stream().map(Task::read).flatMap(Optional::stream)
                    .allMatch(thread -> "TtZX".indexOf(thread.state()) >= 0);
        } catch (IOException e) {
            if (Files.exists(threads)) {
                throw e;
            }
            return true;
        }
    }

    /** Returns false if a process that may be one of the run has just ended. */
    private boolean pass() throws IOException {
        Map<Long, Task> found = new HashMap<>();
        Map<Long, Object> others = new HashMap<>();
        List<Task> unmarked = new ArrayList<>();
        boolean settled = true;
        for (Path process : numbered(PROC)) {
            long pid = pidOf(process);
            Object inode = inodeOf(process);
            others.put(pid, inode);
            if (inode.equals(strangers.get(pid))) {
                continue;
            }
            Task before = members.get(pid);
            boolean marked = markTest.isMarked().test(process);
            Optional<Task> task = Task.read(process);
            settled &= task.filter(Task::isAlive).isPresent() || (before != null && !before.isAlive());
            if (task.isPresent() && (marked || (before != null && before.startTicks() == task.get().startTicks()))) {
                found.put(pid, task.get());
            } else {
                task.ifPresent(unmarked::add);
            }
        }
        addRelatives(found, unmarked);
        others.keySet().removeAll(found.keySet());
        members = found;
        strangers = others;
        return settled;
    }

    /** Pids go round, so a child can be listed before its parent. */
    private static void addRelatives(Map<Long, Task> found, List<Task> candidates) {
        for (int before = 0; before != found.size();) {
            before = found.size();
            for (Task task : candidates) {
                if (found.containsKey(task.parent()) || found.containsKey(task.session())) {
                    found.put(task.pid(), task);
                }
            }
        }
    }

    private static Object inodeOf(Path process) {
        try {
            return Files.readAttributes(process, BasicFileAttributes.class).fileKey();
        } catch (IOException gone) {
            return new Object();
        }
    }

    private static List<Path> numbered(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> Character.isDigit(entry.getFileName().toString().charAt(0))).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static long pidOf(Path directory) {
        return Long.parseLong(directory.getFileName().toString());
    }
}
