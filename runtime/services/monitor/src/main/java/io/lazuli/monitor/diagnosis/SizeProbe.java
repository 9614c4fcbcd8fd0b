package io.lazuli.monitor.diagnosis;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.typesafe.config.Config;
import io.lazuli.host.room.MachineSize;
import io.lazuli.kernel.config.JvmFacts;
import io.lazuli.kernel.config.SizeFacts;
import io.lazuli.kernel.config.SizedSetting;
import io.lazuli.kernel.config.Sizing;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads how large this node's machine is, and how much of it the node is set to use. It blocks. */
final class SizeProbe {

    private static final Logger LOG = LoggerFactory.getLogger(SizeProbe.class);
    /** Containers of one machine share it, and cloned machines do not. */
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private SizeProbe() {}

    /** Empty in a JVM that lacks the options of HotSpot. */
    static Optional<SizeFacts> read(Config config, Path data) {
        MachineSize size = MachineSize.ofNode(data);
        return heap().map(heap -> new SizeFacts(
                machine(), size.memoryBytes() < JvmFacts.readMachineBytes(), size.memoryBytes(), size.cores(), heap,
                SizedSetting.valuesOf(config)));
    }

    private static Optional<Sizing.Heap> heap() {
        try {
            return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
                    .map(jvm -> new Sizing.Heap(
                            bytes(jvm, "MaxHeapSize"), bytes(jvm, "NewSize"),
                            Boolean.parseBoolean(jvm.getVMOption("UseSerialGC").getValue()),
                            bytes(jvm, "MaxDirectMemorySize") > 0));
        } catch (IllegalArgumentException e) {
            LOG.debug("This JVM does not report its memory options: {}", e.toString());
            return Optional.empty();
        }
    }

    private static long bytes(HotSpotDiagnosticMXBean jvm, String option) {
        return Long.parseLong(jvm.getVMOption(option).getValue());
    }

    private static String machine() {
        try {
            return UUID.nameUUIDFromBytes(Files.readAllBytes(BOOT_ID)).toString();
        } catch (IOException notLinux) {
            return "";
        }
    }
}
