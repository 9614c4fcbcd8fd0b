package io.lazuli.cli.install;

import com.sun.management.OperatingSystemMXBean;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.lazuli.kernel.config.SizedSetting;
import io.lazuli.kernel.config.Sizing;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the heap, caches and threads that fit this machine. */
final class MachineSizing {

    private static final Pattern MEMORY_OPTION = Pattern.compile("(?m)^[^#\\n]*-(Xm[xsn]|XX:\\S*(GC|RAM|Heap|DirectMemory))");
    /** Neither this heap is raised, nor the buffers that must fit into it. */
    private static final Sizing.Heap CHOSEN_BY_OWNER = new Sizing.Heap(Long.MAX_VALUE, 0, false, true);

    private MachineSizing() {}

    /** Of the machine, or of the container. */
    static long memoryBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    /** @param jvmOptions those that the owner has chosen */
    static Sizing of(NodeSpec node, Path distribution, String jvmOptions) throws IOException {
        return Sizing.of(memoryBytes(), Runtime.getRuntime().availableProcessors(), Set.copyOf(node.duties()),
                MEMORY_OPTION.matcher(jvmOptions).find() ? CHOSEN_BY_OWNER : Sizing.Heap.DEFAULT, defaults(distribution));
    }

    /** They are in the node's libraries, which the command line does not load. */
    private static Map<String, Long> defaults(Path distribution) throws IOException {
        List<URL> libraries = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(distribution.resolve("lib"), "lazuli-*.jar")) {
            for (Path jar : jars) {
                libraries.add(jar.toUri().toURL());
            }
        }
        try (URLClassLoader loader = new URLClassLoader(libraries.toArray(URL[]::new), null)) {
            return SizedSetting.valuesOf(ConfigFactory.parseResources(loader, "lazuli-pekko.conf")
                    .withFallback(ConfigFactory.parseResources(loader, "reference.conf"))
                    .resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true)));
        }
    }
}
