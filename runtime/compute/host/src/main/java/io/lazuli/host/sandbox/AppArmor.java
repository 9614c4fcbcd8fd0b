package io.lazuli.host.sandbox;

import io.lazuli.kernel.ids.SystemTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What AppArmor does to the programs that a node starts.
 *
 * @param restrictsNamespaces whether user namespaces need a profile, as on Ubuntu
 * @param labels those of the node and of programs in its namespaces, such as {@code bwrap//&unpriv_bwrap (enforce)}
 */
public record AppArmor(boolean restrictsNamespaces, List<String> labels) {

    private static final Logger LOG = LoggerFactory.getLogger(AppArmor.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Pattern REFUSAL = Pattern.compile("(?i)not permitted|permission");
    private static final String ENFORCED = " (enforce)";
    private static final String OWN_LABEL = "lazuli" + ENFORCED;
    private static final String LABEL_FILE = "/proc/self/attr/current";
    private static final String REMEDY = "; give the node its profile, as the page \"Sandbox\" of the manual tells";

    /** Adds AppArmor to the reason of a failure if it is the cause. It blocks. Without AppArmor it starts nothing. */
    public static String explain(String reason) {
        return isRefusal(reason) && read("/sys/module/apparmor/parameters/enabled").equals("Y") ? probe().blame(reason) : reason;
    }

    /** Pure. */
    String blame(String reason) {
        if (!isRefusal(reason) || labels.contains(OWN_LABEL)) {
            return reason;
        }
        List<String> profiles = labels.stream().filter(label -> label.endsWith(ENFORCED))
                .map(label -> label.replace(ENFORCED, "")).distinct().toList();
        if (profiles.isEmpty() && !restrictsNamespaces) {
            return reason;
        }
        return (profiles.isEmpty() ? "AppArmor restricts user namespaces"
                : "AppArmor confines the node's programs to " + String.join(" and ", profiles)) + " (" + reason + ")" + REMEDY;
    }

    private static boolean isRefusal(String reason) {
        return REFUSAL.matcher(reason).find();
    }

    private static AppArmor probe() {
        return new AppArmor(read("/proc/sys/kernel/apparmor_restrict_unprivileged_userns").equals("1"), List.of(read(LABEL_FILE),
                labelBehind("bwrap", "--unshare-user", "--ro-bind", "/", "/"), labelBehind("unshare", "--user")));
    }

    private static String labelBehind(String... words) {
        try {
            return SystemTool.run(Stream.concat(Stream.of(words), Stream.of("cat", LABEL_FILE)).toList(), TIMEOUT).strip();
        } catch (IOException e) {
            LOG.debug("The AppArmor profile behind {} is not known: {}", words[0], e.toString());
            return "";
        }
    }

    private static String read(String file) {
        try {
            return Files.readString(Path.of(file)).strip();
        } catch (IOException e) {
            LOG.debug("{} tells nothing of AppArmor: {}", file, e.toString());
            return "";
        }
    }
}
