package io.lazuli.host.container;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.host.SandboxLimits;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.session.OpenSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What runc is told, as JSON of the OCI runtime specification. Pure.
 *
 * @param subordinateIds without them the container has only root, because runc needs that id
 * @param buildsImages it may then mount within its namespaces. It gets no cgroup namespace, in which it could mount its own
 *     group and lift its limits
 */
record RuntimeConfig(ImageLaunch launch, ImageUser user, boolean subordinateIds, boolean buildsImages, SandboxLimits limits) {

    private static final ObjectMapper JSON = new ObjectMapper();
    /** Those of Docker. They count only in the container's user namespace, which does not own its network. */
    private static final List<String> CAPABILITIES = Stream.of("AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL",
            "MKNOD", "NET_BIND_SERVICE", "NET_RAW", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT")
            .map(name -> "CAP_" + name).toList();
    private static final List<String> MASKED = List.of("/proc/acpi", "/proc/asound", "/proc/interrupts", "/proc/kcore",
            "/proc/keys", "/proc/latency_stats", "/proc/sched_debug", "/proc/scsi", "/proc/timer_list", "/proc/timer_stats",
            "/sys/devices/virtual/powercap", "/sys/firmware");
    private static final List<String> READ_ONLY =
            List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");
    /** They look absent, so that libraries fall back. A filter cannot read the flags of {@code clone3}. */
    private static final List<String> ABSENT_CALLS = List.of("add_key", "bpf", "clone3", "io_uring_enter", "io_uring_register",
            "io_uring_setup", "keyctl", "perf_event_open", "request_key", "syslog", "userfaultfd");
    private static final int EPERM = 1;
    private static final int ENOSYS = 38;
    private static final long CLONE_NEWUSER = 0x10000000;
    private static final long CLONE_NEWCGROUP = 0x02000000;
    /** Its sockets belong to no network namespace. */
    private static final long AF_VSOCK = 40;
    private static final long LOW_HALF = 0xFFFFFFFFL;
    private static final int CLONE_FLAGS_INDEX = System.getProperty("os.arch").startsWith("s390") ? 1 : 0;
    /** Lets a program open {@code /dev/stdout} after it has changed its user. A hook reads the container's state. */
    private static final String OPEN_PIPES =
            "read -r state; pid=${state#*'\"pid\":'}; cd /proc/${pid%%[!0-9]*}/fd && exec chmod 666 0 1 2";

    /** @param binds the sources by their paths inside. Those that shall be read-only are so already */
    String container(String root, String hostname, Map<String, String> binds) {
        List<?> ids = List.of(
                Map.of("containerID", 0, "hostID", subordinateIds ? 1 : 0, "size", subordinateIds ? IdSpace.IMAGE_IDS : 1));
        List<?> namespaces = Stream.of("user", "mount", "pid", "ipc", "uts", "cgroup")
                .filter(type -> !(buildsImages && type.equals("cgroup"))).map(type -> Map.of("type", type)).toList();
        return json(Map.of("ociVersion", "1.0.2", "root", Map.of("path", root), "hostname", hostname,
                "process", process(launch.arguments()), "mounts", mounts(binds),
                "hooks", Map.of("createRuntime", List.of(Map.of("path", "/bin/sh", "args", List.of("sh", "-c", OPEN_PIPES)))),
                "linux", Map.of("uidMappings", ids, "gidMappings", ids, "namespaces", namespaces, "maskedPaths", MASKED,
                        "readonlyPaths", READ_ONLY, "seccomp", seccomp())));
    }

    String healthCheck() {
        return json(process(launch.health().command()));
    }

    String session(List<String> arguments, OpenSession session) {
        Map<String, String> variables = new TreeMap<>(launch.environment());
        variables.putAll(session.variables());
        Map<String, Object> process = new TreeMap<>(process(arguments));
        process.put("env", variables.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()).toList());
        session.terminal().ifPresent(terminal -> process.putAll(
                Map.of("terminal", true, "consoleSize", Map.of("width", terminal.columns(), "height", terminal.rows()))));
        return json(process);
    }

    private Map<String, ?> process(List<String> arguments) {
        List<String> bounding =
                buildsImages ? Stream.concat(CAPABILITIES.stream(), Stream.of("CAP_SYS_ADMIN")).toList() : CAPABILITIES;
        List<String> held = user.uid() == 0 ? bounding : List.of();
        return Map.of("args", arguments, "cwd", launch.workingDirectory(), "noNewPrivileges", true,
                "env", launch.environment().entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()).toList(),
                "user", subordinateIds ? Map.of("uid", user.uid(), "gid", user.gid(), "additionalGids", user.groups())
                        : Map.of("uid", 0, "gid", 0),
                "capabilities", Map.of("bounding", bounding, "effective", held, "permitted", held),
                "rlimits", limits.processes().stream()
                        .map(limit -> Map.of("type", "RLIMIT_NPROC", "soft", limit.own(), "hard", limit.own())).toList());
    }

    private List<?> mounts(Map<String, String> binds) {
        List<Map<String, ?>> mounts = new ArrayList<>(List.of(
                mount("/proc", "proc", "proc", "nosuid,nodev,noexec"),
                mount("/dev", "tmpfs", "tmpfs", "nosuid,mode=755,size=64m,nr_inodes=16k"),
                mount("/dev/pts", "devpts", "devpts",
                        "nosuid,noexec,newinstance,ptmxmode=666,mode=620" + (subordinateIds ? ",gid=5" : "")),
                mount("/dev/mqueue", "mqueue", "mqueue", "nosuid,nodev,noexec")));
        // A path sorts before those below it.
        new TreeMap<>(binds).forEach((path, source) -> mounts.add(
                mount(path, "bind", source, source.equals(ContainerFiles.SHARED_MEMORY) ? "bind,nosuid,nodev,noexec" : "bind")));
        return mounts;
    }

    private static Map<String, ?> mount(String path, String type, String source, String options) {
        return Map.of("destination", path, "type", type, "source", source, "options", List.of(options.split(",")));
    }

    private Map<String, ?> seccomp() {
        List<Map<String, ?>> rules = new ArrayList<>(List.of(
                Map.of("names", ABSENT_CALLS, "action", "SCMP_ACT_ERRNO", "errnoRet", ENOSYS),
                refusal("clone", CLONE_FLAGS_INDEX, CLONE_NEWUSER, CLONE_NEWUSER),
                refusal("unshare", 0, CLONE_NEWUSER, CLONE_NEWUSER), refusal("socket", 0, LOW_HALF, AF_VSOCK)));
        if (buildsImages) {
            rules.add(refusal("clone", CLONE_FLAGS_INDEX, CLONE_NEWCGROUP, CLONE_NEWCGROUP));
            rules.add(refusal("unshare", 0, CLONE_NEWCGROUP, CLONE_NEWCGROUP));
        }
        return Map.of("defaultAction", "SCMP_ACT_ALLOW", "syscalls", rules);
    }

    private static Map<String, ?> refusal(String call, int argument, long mask, long value) {
        return Map.of("names", List.of(call), "action", "SCMP_ACT_ERRNO", "errnoRet", EPERM,
                "args", List.of(Map.of("index", argument, "value", mask, "valueTwo", value, "op", "SCMP_CMP_MASKED_EQ")));
    }

    private static String json(Map<String, ?> object) {
        return JSON.valueToTree(object).toString();
    }
}
