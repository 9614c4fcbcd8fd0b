package io.lazuli.host.container;

import io.lazuli.host.StartFailure;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.kernel.ids.SystemTool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/**
 * The shell outside of a container that mounts its files and calls runc. It is pid 1 of a pid namespace, so all ends with it. It
 * ends with the platform thread that has made it, and so with the node. Commands come through a pipe, which no other user can
 * read. It answers on standard error; standard output is the program's. For one thread at a time; blocks.
 */
final class ContainerShell implements AutoCloseable {

    private static final int MAX_ANSWER_BYTES = 2 << 20;
    private static final long POLL_NANOS = 2_000_000;
    private static final int MAX_POLLS = 10_000;

    private final Process leader;
    private final ProcessHandle shell;
    /** It ends an answer. No file or output of an image can have it. */
    private final String endMark = UUID.randomUUID().toString();

    /** @param enter the words that lead into the IdSpace and the run's network */
    ContainerShell(List<String> enter) throws IOException {
        List<String> command = new ArrayList<>(enter);
        command.addAll(List.of("setsid", "setpriv", "--no-new-privs", "--pdeathsig", "KILL",
                "unshare", "--pid", "--mount-proc", "--kill-child", "/bin/sh", "-s"));
        this.leader = SystemTool.builder(command).start();
        try {
            run("its namespaces cannot be made", "umask 022");
            this.shell = leader.children().findAny().orElseThrow(() -> new IOException("the container has ended at once"));
        } catch (IOException | RuntimeException e) {
            leader.destroyForcibly();
            throw e;
        }
    }

    /** Makes one word of any text. */
    static String quote(Object word) {
        if (word.toString().contains("\0")) {
            throw new StartFailure(StartFailure.Kind.LASTING, "a path or name has the character NUL");
        }
        return ShellQuoting.quote(word.toString());
    }

    /**
     * Runs commands up to the first that fails, and returns what they have printed.
     *
     * @param failure what that means, for people
     */
    String run(String failure, String... commands) throws IOException {
        send("{ " + String.join(" &&\n", commands) + "\n} >&2 </dev/null; " + endOfAnswer());
        return awaitAnswer(failure);
    }

    /** Runs the last command, whose exit code becomes the leader's. A second shell takes further commands meanwhile. */
    void runLast(String command) throws IOException {
        send("{ exec 3<&0; /bin/sh -s <&3 3<&- & exec 3<&-; " + endOfAnswer() + command + "\nexit; }\n");
        awaitAnswer("runc cannot be started");
    }

    private String endOfAnswer() {
        return "printf '\\n%s\\n' \"" + endMark + "$?\" >&2\n";
    }

    private void send(String script) throws IOException {
        try {
            leader.getOutputStream().write(script.getBytes(StandardCharsets.UTF_8));
            leader.getOutputStream().flush();
        } catch (IOException e) {
            kill();
            throw new IOException("the container has ended: "
                    + new String(leader.getErrorStream().readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8).strip(), e);
        }
    }

    private String awaitAnswer(String failure) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        InputStream in = leader.getErrorStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (answer.size() + line.size() > MAX_ANSWER_BYTES) {
                kill();
                break;
            }
            if (next == '\n') {
                String text = line.toString(StandardCharsets.UTF_8);
                if (text.equals(endMark + "0\n")) {
                    return new String(answer.toByteArray(), 0, answer.size() - 1, StandardCharsets.UTF_8);
                } else if (text.startsWith(endMark)) {
                    break;
                }
                line.writeTo(answer);
                line.reset();
            }
        }
        throw new StartFailure(StartFailure.Kind.TEMPORARY, failure + ": "
                + printable(answer.toString(StandardCharsets.UTF_8).strip().lines().findFirst().orElse("its shell has ended")));
    }

    /** An image's text as one line without control characters. */
    static String printable(String text) {
        return text.strip().replaceAll("\\s+", " ").replaceAll("\\p{C}", "?");
    }

    /** It ends after all others, unless it is killed. */
    Process leader() {
        return leader;
    }

    ProcessHandle handle() {
        return shell;
    }

    /** How the node reaches a file in the mounts of such a shell. */
    static Path outside(ProcessHandle shell, String file) {
        return Path.of("/proc/" + shell.pid() + "/root" + file);
    }

    /** Any thread; it does not wait. */
    void kill() {
        (shell == null ? leader.toHandle() : shell).destroyForcibly();
    }

    /** Kills all, and waits until they have ended. */
    @Override
    public void close() throws IOException {
        kill();
        leader.toHandle().destroyForcibly();
        for (int polls = 0; ProcessStatus.of(shell).isRunning(); polls++) {
            if (polls == MAX_POLLS) {
                throw new IOException("the processes of its container do not end");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
