package io.lazuli.monitor.diagnosis;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The stacks of all threads of this process. The JDK writes those of virtual threads only into a file. */
final class ThreadDump {

    private ThreadDump() {}

    static String take(int maxBytes) {
        try {
            Path directory = Files.createTempDirectory("lazuli-threads");
            Path file = directory.resolve("dump").toAbsolutePath();
            try {
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .dumpThreads(file.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
                try (InputStream dump = Files.newInputStream(file)) {
                    return new String(dump.readNBytes(maxBytes), StandardCharsets.UTF_8);
                }
            } finally {
                Files.deleteIfExists(file);
                Files.delete(directory);
            }
        } catch (IOException | UnsupportedOperationException e) {
            return platformThreads("Virtual threads are missing: " + e);
        }
    }

    private static String platformThreads(String heading) {
        StringBuilder text = new StringBuilder(heading).append('\n');
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            text.append("\n#").append(thread.threadId()).append(" \"").append(thread.getName()).append("\" ")
                    .append(thread.getState()).append('\n');
            for (StackTraceElement frame : stack) {
                text.append("      ").append(frame).append('\n');
            }
        });
        return text.toString();
    }
}
