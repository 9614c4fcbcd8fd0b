package io.lazuli.cli.doctor;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.files.DiskProbe;
import io.lazuli.kernel.files.LogFiles;
import io.lazuli.kernel.files.LogFiles.Log;
import io.lazuli.kernel.files.LogFiles.Page;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a support bundle as a zip archive, one page at a time. What a node does not give is read from its directory, if that is
 * on this machine, or listed as missing. Only a failure to write the archive ends it.
 */
final class Bundle {

    /** More than a node gives for one text. */
    private static final long MAX_TEXT_BYTES = 16L << 20;
    private static final List<String> TEXTS = List.of("threads", "metrics", "configuration", "environment");

    private record Logs(List<Log> logs) {}

    /** Throws an {@link IOException} if the source fails. */
    private interface Pages {
        Page read(String id, long offset) throws IOException;
    }

    private final ZipOutputStream zip;
    private final Examination examination;
    private final long maxLogBytes;
    private final Consumer<String> progress;
    private final Set<String> names = new HashSet<>();
    private final List<String> included = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();

    /** {@code maxLogBytes} is for each node. */
    Bundle(OutputStream out, Examination examination, long maxLogBytes, Consumer<String> progress) {
        this.zip = new ZipOutputStream(new BufferedOutputStream(out));
        this.examination = examination;
        this.maxLogBytes = maxLogBytes;
        this.progress = progress;
    }

    /** Returns what is missing, each with its reason. */
    List<String> write() throws IOException {
        try (zip) {
            Facts facts = examination.facts();
            Diagnosis diagnosis = Judge.judge(facts);
            examination.troubles(facts, false).ifPresent(troubles ->
                    WorkRules.judge(troubles, examination.checks(), Finding.Severity.NOTE, diagnosis));
            put("doctor.txt", examination.scrub(diagnosis.text()) + "\n");
            put("doctor.json", json(diagnosis.json(examination::scrub)));
            Optional<Reply<StatusApi.Status>> status = examination.contacts().status();
            if (status.isPresent()) {
                put("status.json", examination.scrub(json(status.get())));
            } else {
                missing.add("status.json: no management API answers");
            }
            for (Facts.Node node : facts.nodes()) {
                progress.accept("Collecting from " + node.id());
                String folder = safe(node.id());
                while (!names.add(folder)) {
                    folder += "_";
                }
                collect(node, folder + "/");
            }
            missing.replaceAll(examination::scrub);
            put("contents.txt", "Support bundle of Lazuli, made at " + Instant.ofEpochMilli(facts.nowMillis())
                    + "\nSecrets are replaced by " + Redactor.HIDDEN + ". Stored data and the logs of roles are never included."
                    + " Nor are the logs of database servers."
                    + "\n\nIncluded\n" + lines(included) + "\nMissing\n" + (missing.isEmpty() ? "  nothing\n" : lines(missing)));
            return List.copyOf(missing);
        }
    }

    private void collect(Facts.Node node, String folder) throws IOException {
        Optional<NodeSite> site = examination.site(node);
        if (node.answered()) {
            for (String topic : TEXTS) {
                copy(folder + topic + ".txt", pages(node, topic), "", 0, MAX_TEXT_BYTES);
            }
        } else if (site.isPresent()) {
            missing.add(folder + "threads.txt, metrics.txt: " + node.silence());
            ConfFile conf = site.get().conf();
            if (conf.config().isPresent()) {
                put(folder + "configuration.txt", "# From " + conf.path() + "\n" + conf.redactor().settings());
            } else {
                missing.add(folder + "configuration.txt: the file cannot be parsed, so its secrets cannot be taken out");
            }
            put(folder + "environment.txt", "# jvm.options and LAZULI_NODE_OPTS\n" + conf.redactor().options(conf.jvmOptions())
                    + "\n\n# Environment of the command that made this bundle\n" + conf.redactor().environment());
        } else {
            missing.add(folder + ": " + node.silence() + "; run 'lazuli support-bundle --config FILE' on its machine");
            return;
        }
        List<Log> logs;
        try {
            logs = node.answered()
                    ? examination.contacts().ask(node.id(), "logs", "", 0, Logs.class).logs()
                    : site.orElseThrow().logs().list();
        } catch (IOException | AdminException | CliException e) {
            missing.add(folder + "log/: " + reason(e));
            return;
        }
        copyLogs(folder + "log/", logs, node.answered() ? pages(node, "log") : localPages(site.orElseThrow()));
    }

    /** The console comes first: it is small, and has the reason of a failed start. It gets half of the room at most. */
    private void copyLogs(String folder, List<Log> newestFirst, Pages pages) throws IOException {
        if (newestFirst.isEmpty()) {
            missing.add(folder + ": the node has no logs");
        }
        long leftBytes = maxLogBytes;
        for (Log log : newestFirst.stream().sorted(Comparator.comparing(log -> !isConsole(log))).toList()) {
            long bytes = Math.min(log.bytes(), isConsole(log) ? leftBytes / 2 : leftBytes);
            leftBytes -= bytes;
            String name = folder + safe(log.name());
            if (bytes > 0) {
                copy(name, pages, log.id(), log.bytes() - bytes, log.bytes());
            }
            if (bytes < log.bytes()) {
                missing.add(name + ": the oldest " + ByteCount.of(log.bytes() - bytes) + " are beyond --log-mib");
            }
        }
    }

    private static boolean isConsole(Log log) {
        return log.name().startsWith("console");
    }

    private Pages pages(Facts.Node node, String topic) {
        return (id, offset) -> examination.contacts().ask(node.id(), topic, id, offset, Page.class);
    }

    private static Pages localPages(NodeSite site) {
        LogFiles logs = site.logs();
        return (id, offset) -> {
            Page page = logs.read(id, offset);
            return new Page(site.conf().redactor().scrub(page.text()), id, page.nextOffset(), page.last());
        };
    }

    private void copy(String name, Pages pages, String id, long from, long until) throws IOException {
        Page page = new Page("", id, from, false);
        boolean begun = false;
        while (!page.last() && page.nextOffset() < until) {
            try {
                page = pages.read(page.id(), page.nextOffset());
            } catch (IOException | AdminException | CliException e) {
                missing.add(name + (begun ? ", its end: " : ": ") + reason(e));
                return;
            }
            if (!begun) {
                begin(name);
                begun = true;
            }
            zip.write(page.text().getBytes(StandardCharsets.UTF_8));
        }
    }

    private void put(String name, String text) throws IOException {
        begin(name);
        zip.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private void begin(String name) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        included.add(name);
    }

    private static String reason(Exception failure) {
        return failure instanceof IOException io ? DiskProbe.reason(io) : Contacts.reason((RuntimeException) failure);
    }

    /** A name that stays in its folder when the archive is unpacked. */
    private static String safe(String name) {
        return name.replaceAll("[^\\w.-]|^\\.", "_");
    }

    private static String json(Object value) throws IOException {
        return new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
    }

    private static String lines(List<String> lines) {
        return String.join("\n", lines).indent(2);
    }
}
