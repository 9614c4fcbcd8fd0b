package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.FAILURE;
import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;
import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.kernel.config.JvmFacts;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** A node's JDK, and its limits of files and memory. */
final class JvmRules {

    /** From this version on, every fourth has long-term support. */
    private static final int FIRST_LTS = 21;
    private static final int LTS_DISTANCE = 4;
    private static final long MIN_FILES = 8_192;
    private static final int FILES_WARN_PERCENT = 80;
    private static final int FILES_FAIL_PERCENT = 95;
    /** What a node needs beside its heap: RocksDB, buffers, code and threads. */
    private static final long BESIDE_HEAP_BYTES = 256L << 20;
    private static final long MIN_AVAILABLE_BYTES = 128L << 20;
    private static final int HEAP_WARN_PERCENT = 85;

    private JvmRules() {}

    static void judge(Facts.Node node, long nowMillis, Diagnosis diagnosis) {
        node.measures().jvm().ifPresentOrElse(jvm -> {
            String whose = node.answered() ? node.id() : node.id() + " (if started from here)";
            jdk(node.id(), whose, jvm, nowMillis, diagnosis);
            files(node.id(), whose, jvm, diagnosis);
            memory(node.id(), whose, jvm, diagnosis);
        }, () -> diagnosis.unchecked(node.id(), node.silence(), Check.JDK, Check.FILES, Check.MEMORY));
    }

    private static void jdk(String node, String whose, JvmFacts jvm, long nowMillis, Diagnosis diagnosis) {
        diagnosis.checked(Check.JDK, whose + ": " + jvm.version());
        String runs = whose + " has JDK " + jvm.version();
        String remedy = "install the newest update of a JDK with long-term support, such as 25, and restart the node";
        String yearAgo = LocalDate.ofInstant(Instant.ofEpochMilli(nowMillis), ZoneOffset.UTC).minusYears(1).toString();
        if (jvm.version().contains("-ea")) {
            diagnosis.add(WARNING, Check.JDK, node, runs + ", an early-access build", "it may crash or compute wrongly", remedy);
        } else if ((jvm.feature() - FIRST_LTS) % LTS_DISTANCE != 0) {
            diagnosis.add(NOTE, Check.JDK, node, runs + ", which has no long-term support",
                    "it gets corrections for six months only", remedy);
        } else if (!jvm.releaseDate().isEmpty() && jvm.releaseDate().compareTo(yearAgo) < 0) {
            diagnosis.add(NOTE, Check.JDK, node, runs + " of " + jvm.releaseDate(),
                    "it lacks more than a year of corrections, also of security", remedy);
        }
    }

    private static void files(String node, String whose, JvmFacts jvm, Diagnosis diagnosis) {
        if (jvm.maxFiles() == 0) {
            diagnosis.unchecked(node, "the system does not tell the limit", Check.FILES);
            return;
        }
        diagnosis.checked(Check.FILES, whose + ": " + jvm.openFiles() + " of " + jvm.maxFiles() + " open");
        String consequence = "at the limit the node takes no connections and cannot write its data";
        String remedy = "raise the limit to 65536 or more (LimitNOFILE of the service, or ulimit -n) and restart the node";
        long percent = 100 * jvm.openFiles() / jvm.maxFiles();
        if (percent >= FILES_WARN_PERCENT) {
            diagnosis.add(percent >= FILES_FAIL_PERCENT ? FAILURE : WARNING, Check.FILES, node,
                    whose + " has " + jvm.openFiles() + " of " + jvm.maxFiles() + " files open", consequence, remedy);
        } else if (jvm.maxFiles() < MIN_FILES) {
            diagnosis.add(WARNING, Check.FILES, node, whose + " may open only " + jvm.maxFiles() + " files", consequence, remedy);
        }
    }

    private static void memory(String node, String whose, JvmFacts jvm, Diagnosis diagnosis) {
        String heap = ByteCount.of(jvm.maxHeapBytes());
        diagnosis.checked(Check.MEMORY, whose + ": heap " + heap + " of " + ByteCount.of(jvm.memoryBytes()));
        String killed = "the system may kill the node or its roles, or slow them by swapping";
        if (jvm.memoryBytes() > 0 && jvm.maxHeapBytes() > jvm.memoryBytes() - BESIDE_HEAP_BYTES) {
            diagnosis.add(WARNING, Check.MEMORY, node, whose + " may take a heap of " + heap + " and "
                            + ByteCount.of(BESIDE_HEAP_BYTES) + " beside it, but has only " + ByteCount.of(jvm.memoryBytes()),
                    killed, "give the machine or container more memory, or lower -Xmx in jvm.options");
        } else if (jvm.availableBytes() > 0 && jvm.availableBytes() < MIN_AVAILABLE_BYTES) {
            diagnosis.add(WARNING, Check.MEMORY, node,
                    "the machine of " + node + " has only " + ByteCount.of(jvm.availableBytes()) + " of memory left", killed,
                    "stop other programs, run fewer instances there, or add memory");
        }
        if (jvm.liveHeapPercent() >= HEAP_WARN_PERCENT) {
            diagnosis.add(WARNING, Check.MEMORY, node,
                    "the heap of " + node + " (" + heap + ") was " + jvm.liveHeapPercent() + " % full after a collection",
                    "the node pauses often, and ends when the heap is full", "raise -Xmx in jvm.options and restart the node");
        }
    }
}
