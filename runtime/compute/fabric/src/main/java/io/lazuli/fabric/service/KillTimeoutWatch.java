package io.lazuli.fabric.service;

import com.typesafe.config.Config;
import io.lazuli.host.RunListener;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.instance.InstanceSpec;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns while a node runs a program whose stop timeout its service manager would cut short. Any thread. */
final class KillTimeoutWatch implements RunListener {

    private static final Logger LOG = LoggerFactory.getLogger(KillTimeoutWatch.class);
    private static final String WARNING = "kill timeout";
    /** That of earlier units, which do not name it. An upgrade replaces no unit. */
    private static final long EARLIER_UNIT_MILLIS = 150_000;
    /** Beside a program's stop timeout, a node needs time for its hand-over and for the last snapshot. */
    private static final long OVERHEAD_MILLIS = 60_000;
    /** That of the shipped unit, which is enough for any stop. */
    private static final long SUFFICIENT_SECONDS = 800;

    private final long killTimeoutMillis;
    private final NodeWarnings warnings;
    private final RunListener next;
    /** The programs that run and do not fit, by a key for each start. */
    private final Map<Object, InstanceSpec> tooSlow = new HashMap<>();

    /** @param killTimeoutMillis 0 if nothing kills the node */
    KillTimeoutWatch(long killTimeoutMillis, NodeWarnings warnings, RunListener next) {
        this.killTimeoutMillis = killTimeoutMillis;
        this.warnings = warnings;
        this.next = next;
    }

    static long configuredMillis(Config config) {
        return new SettingsReader(config).millisIn("lazuli.host.kill-timeout", 0, TimeUnit.DAYS.toMillis(1));
    }

    /** systemd names the main process of a unit in a variable, which other processes merely inherit. */
    static long timeoutMillis(Config config, Map<String, String> environment, long pid) {
        long configuredMillis = configuredMillis(config);
        return configuredMillis == 0 && Long.toString(pid).equals(environment.get("SYSTEMD_EXEC_PID"))
                ? EARLIER_UNIT_MILLIS : configuredMillis;
    }

    @Override
    public Runnable started(InstanceSpec spec) {
        Runnable ended = next.started(spec);
        if (killTimeoutMillis == 0 || spec.stopTimeoutMillis() + OVERHEAD_MILLIS <= killTimeoutMillis) {
            return ended;
        }
        Object start = new Object();
        update(() -> tooSlow.put(start, spec));
        return () -> {
            ended.run();
            update(() -> tooSlow.remove(start));
        };
    }

    void logAtStop() {
        warning().ifPresent(text -> LOG.warn("This stop may be cut short: {}", text));
    }

    private synchronized void update(Runnable change) {
        change.run();
        warning().ifPresentOrElse(text -> warnings.raise(WARNING, text), () -> warnings.clear(WARNING));
    }

    private synchronized Optional<String> warning() {
        return tooSlow.values().stream()
                .max(Comparator.comparingLong(InstanceSpec::stopTimeoutMillis).thenComparing(InstanceSpec::key))
                .map(spec -> spec.key() + " may not get its stop-timeout of " + spec.stopTimeoutMillis() / 1_000
                        + " s, because this node expects its service manager to kill it " + killTimeoutMillis / 1_000
                        + " s after SIGTERM; drain the node before you stop it, or give it " + SUFFICIENT_SECONDS
                        + " s (TimeoutStopSec, terminationGracePeriodSeconds or docker's --stop-timeout) and the variable"
                        + " LAZULI_KILL_TIMEOUT=" + SUFFICIENT_SECONDS + "s");
    }
}
