package io.lazuli.host.program;

import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.host.session.SessionEntry;
import io.lazuli.host.session.SystemCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Leads into the namespaces of a package's program, if it has any. That takes two steps, because the program's user namespace
 * lies below the one that owns its other namespaces.
 *
 * @param target a process in those namespaces
 */
record PackageEntry(ProcessHandle target, Optional<SystemCalls.OpenFile> owner, List<String> prefix, String launch)
        implements SessionEntry {

    /** In this order, so that mounts which the program has made are never entered with a user namespace above theirs. */
    private static final String OPEN = "exec 5<\"$0/ns/mnt\" 6<\"$0/ns/user\" 7<\"$1\"; shift; exec \"$@\"";
    /** The kernel refuses to enter the user namespace that a process has already. */
    private static final String ENTER_OWNER = """
            [ /proc/self/fd/7 -ef /proc/self/ns/user ] || set -- nsenter --preserve-credentials --user=/proc/self/fd/7 "$@"
            exec "$@"
            """;
    private static final String ENTER = """
            [ /proc/self/fd/6 -ef /proc/self/ns/user ] || set -- --user=/proc/self/fd/6 "$@"
            exec nsenter --preserve-credentials --mount=/proc/self/fd/5 "$@" 7<&-
            """;
    /** The node's terminal has no other path in a sandbox, and {@code ttyname} needs one. */
    private static final String NAME_TERMINAL = "[ ! -t 0 ] || exec <>/dev/tty >&0 2>&0\n";

    static PackageEntry plain(ProcessHandle program, String launch) {
        return new PackageEntry(program, Optional.empty(), List.of(), launch);
    }

    static PackageEntry intoOverlay(ProcessHandle program, SystemCalls calls, String launch) throws IOException {
        SystemCalls.OpenFile owner = calls.openOwnerOf(filesOf(program).resolve("ns/mnt"));
        return new PackageEntry(program, Optional.of(owner),
                Stream.of(open(program, owner), shell(ENTER_OWNER), shell(ENTER)).flatMap(List::stream).toList(), launch);
    }

    /** No volume may cover the machine's programs and libraries, so no code of the role runs while capabilities are left. */
    static PackageEntry intoSandbox(Sandbox sandbox, SystemCalls calls, String launch) throws IOException {
        ProcessHandle init = sandbox.init();
        List<String> others = List.of("--target", Long.toString(init.pid()), "--pid", "--ipc", "--cgroup",
                "/usr/bin/env", "PATH=/usr/bin:/bin", "setpriv", "--no-new-privs", "--inh-caps=-all");
        // Only root keeps capabilities through exec, and only root may change this set.
        boolean root = Files.readString(filesOf(init).resolve("uid_map")).strip().startsWith("0 ");
        List<String> last = root ? List.of("--bounding-set=-all", "setsid") : List.of("setsid");
        List<String> filter = sandbox.filterPrefix();
        SystemCalls.OpenFile owner = calls.openOwnerOf(filesOf(init).resolve("ns/pid"));
        return new PackageEntry(init, Optional.of(owner),
                Stream.of(open(init, owner), sandbox.networkPrefix(), shell(ENTER_OWNER), filter, shell(ENTER), others, last,
                        sandbox.limitPrefix()).flatMap(List::stream).toList(), NAME_TERMINAL + launch);
    }

    private static List<String> open(ProcessHandle target, SystemCalls.OpenFile owner) {
        return List.of("/bin/sh", "-c", OPEN, filesOf(target).toString(), owner.path().toString());
    }

    private static List<String> shell(String script) {
        return List.of("/bin/sh", "-c", script, "lazuli-session");
    }

    private static Path filesOf(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    @Override
    public String script() throws IOException {
        if (!target.isAlive()) {
            throw new IOException("the program has ended");
        }
        return "exec 5<&- 6<&-\n" + launch;
    }

    @Override
    public void close() {
        owner.ifPresent(SystemCalls.OpenFile::close);
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "PackageEntry[" + target + "]";
    }
}
