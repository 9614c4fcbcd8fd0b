package io.lazuli.host.job;

import io.lazuli.host.log.InstanceLogs;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.agent.LogTail;
import io.lazuli.spec.agent.NodeAgentProtocol.LogPage;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs of a node's runs. Each run has the directory {@code <deployment>.<role>/<generation>-<number>}, which is laid out
 * as {@link InstanceLogs} describes. Reading and pruning block.
 */
record RunLogs(Path root, long maxBytes) {

    /** For each job. At least as many as can end at once, so that each of them can still be read. */
    static final int KEPT_RUNS = JobRunner.MAX_RUNS;

    private static final int TAIL_BYTES = 8 << 10;
    private static final Pattern RECORD_START = Pattern.compile("(?m)^\\d{4}-\\S+Z [A-Z]+ ");
    private static final Pattern FIRST_WARNINGS = Pattern.compile("\\A(?:\\d{4}-\\S+Z WARNING .*\n)+");
    private static final Logger LOG = LoggerFactory.getLogger(RunLogs.class);

    Path directory(InstanceKey key, long generation) {
        return root.resolve(InstanceKey.checkedName(key.deployment()) + "." + InstanceKey.checkedName(key.role()))
                .resolve(generation + "-" + key.index());
    }

    InstanceLogs of(InstanceKey key, long generation) {
        return new InstanceLogs(directory(key, generation), maxBytes);
    }

    LogTail tail(InstanceSpec run) {
        InstanceLogs logs = of(run.key(), run.generation());
        LogPage page = logs.read(run.key(), -TAIL_BYTES, TAIL_BYTES);
        // A page ends with its file, and the log may just have been rotated.
        LogPage rest = logs.read(run.key(), page.nextOffset(), TAIL_BYTES);
        return new LogTail(page.text() + rest.text(), rest.nextOffset());
    }

    /** The tail without times and levels. */
    String lastOutput(InstanceSpec run) {
        String text = tail(run).text();
        // The warnings before a program's output are the node's, and no cause of its end.
        return RECORD_START.matcher(run.isolation() == Isolation.PROCESS ? FIRST_WARNINGS.matcher(text).replaceFirst("") : text)
                .replaceAll("");
    }

    /** Notes that the run has ended now, and removes the logs of its job that have ended longest ago. */
    void prune(InstanceSpec ended, List<InstanceSpec> running, long nowMillis) {
        File own = directory(ended.key(), ended.generation()).toFile();
        File[] all = own.getParentFile().listFiles();
        if (all == null || !own.setLastModified(nowMillis)) {
            return;
        }
        Map<Path, Long> endMillis = Stream.of(all).collect(Collectors.toMap(File::toPath, File::lastModified));
        running.forEach(run -> endMillis.remove(directory(run.key(), run.generation())));
        endMillis.entrySet().stream().sorted(Map.Entry.<Path, Long>comparingByValue().reversed()).skip(KEPT_RUNS).forEach(old -> {
            try {
                DurableFiles.deleteTree(old.getKey());
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("Cannot remove the log {}: {}", old.getKey(), e.toString());
            }
        });
    }
}
