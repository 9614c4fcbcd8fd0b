package io.lazuli.packing.compose;

import io.lazuli.kernel.config.Spelling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys of a service that give no key of a role. Those that a program cannot do without are refused. */
final class UnsupportedKeys {

    static final String FLATTEN = "deploy the single file that 'docker compose config --no-interpolate' prints";
    static final String ONE_NETWORK = "all services reach each other, and the project's rules say what else they reach";

    private static final String SANDBOX = "a service runs in its own sandbox, without rights on the machine; remove this key, "
            + "or leave the service out with --without";
    private static final Map<String, String> REFUSED = byKey(Map.of(
            "privileged devices device_cgroup_rules gpus pid ipc uts userns_mode cgroup cgroup_parent runtime "
                    + "credential_spec use_api_socket", SANDBOX,
            "network_mode", "each service has its own network; remove this key, and reach the others by their names",
            "extra_hosts external_links", "a service knows the names of its project and of DNS; use such a name or an address",
            "volumes_from", "mount the same named volume in both services",
            "extends", "use a YAML anchor, or " + FLATTEN,
            "group_add", "a service has only the groups that its image gives the user; write user: USER:GROUP",
            "pre_start post_start pre_stop", "there are no hooks; move the command into the entrypoint",
            "provider models", "only images run; remove this key"));
    private static final Map<String, String> IGNORED = byKey(Map.of(
            "ports", "only what --web or the template names is public, and services reach all ports of each other",
            "expose", "services reach all ports of each other",
            "logging", "'lazuli logs' shows the output",
            "platform", "each node runs the image for its own processor",
            "pull_policy pull_refresh_after", "each deploy resolves the tag",
            "read_only", "a service may write its files, and loses those outside volumes when it ends",
            "cap_drop security_opt", "all images get the same sandbox",
            "annotations attach blkio_config cpu_count cpu_percent cpu_shares cpu_period cpu_quota cpu_rt_runtime cpu_rt_period "
                    + "cpuset develop dns dns_opt dns_search domainname init isolation labels label_file mac_address "
                    + "mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj pids_limit shm_size "
                    + "stdin_open storage_opt sysctls tty ulimits", ""));
    /** Docker gives these to every container, so a file adds them only after it has dropped all. */
    private static final Pattern USUAL_CAPABILITY = Pattern.compile(
            "(?i)(CAP_)?(CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|SETGID|SETUID|SETPCAP|SETFCAP|NET_BIND_SERVICE|SYS_CHROOT"
                    + "|AUDIT_WRITE)");
    /** Programs ask for these to tune or to debug themselves, and run without them. */
    private static final Pattern OPTIONAL_CAPABILITY =
            Pattern.compile("(?i)(CAP_)?(SYS_NICE|SYS_PTRACE|SYS_RESOURCE|IPC_LOCK|DAC_READ_SEARCH|MKNOD|NET_RAW)");
    private static final List<String> OFTEN_MEANT = List.of(
            "image", "command", "entrypoint", "environment", "env_file", "volumes", "depends_on", "healthcheck", "ports",
            "networks", "restart", "working_dir", "container_name");

    private UnsupportedKeys() {}

    static void report(YamlValue entry) {
        if (entry.key().equals("cap_add")) {
            entry.forEach(UnsupportedKeys::reportCapability);
        } else if (IGNORED.containsKey(entry.key()) || asksForNothing(entry)) {
            entry.ignore(IGNORED.getOrDefault(entry.key(), ""));
        } else if (REFUSED.containsKey(entry.key())) {
            entry.refuse("cannot be honoured: " + REFUSED.get(entry.key()));
        } else {
            entry.refuse("is no key of a service; " + Spelling.nearest(entry.key(), OFTEN_MEANT)
                    .map(meant -> "write '" + meant + "'").orElse("remove it, or check its indentation"));
        }
    }

    private static void reportCapability(YamlValue item) {
        if (OPTIONAL_CAPABILITY.matcher(item.text()).matches()) {
            item.warn("the capability " + item.text() + " is ignored: the service has only what the sandbox gives to all");
        } else if (USUAL_CAPABILITY.matcher(item.text()).matches()) {
            item.ignore("root in the sandbox has that capability anyway");
        } else {
            item.refuse("cannot be honoured for " + item.text() + ": " + SANDBOX);
        }
    }

    private static boolean asksForNothing(YamlValue entry) {
        return switch (entry.key()) {
            case "privileged", "use_api_socket" -> !entry.isTrue();
            case "network_mode", "ipc", "cgroup", "runtime" ->
                    Set.of("", "bridge", "default", "private", "shareable", "runc").contains(entry.text());
            default -> entry.items().isEmpty();
        };
    }

    private static Map<String, String> byKey(Map<String, String> reasons) {
        Map<String, String> byKey = new HashMap<>();
        reasons.forEach((keys, reason) -> Stream.of(keys.split(" ")).forEach(key -> byKey.put(key, reason)));
        return Map.copyOf(byKey);
    }
}
