package io.lazuli.testing.process;

import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.LongForm;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts the cloud of a test that needs no processes: in this JVM, or as processes in the {@link LongForm}. */
public final class Clouds {

    /** The node that has founded a new cloud. It runs the fabric's controller and the shard coordinators until it ends. */
    public static final String OLDEST = "node-1";

    private Clouds() {}

    /** @param settings of every node, each as {@code key=value} without blanks */
    public static Cloud start(int nodes, String... settings) {
        return LongForm.isOn() ? LazuliCloud.start(nodes, options(settings)) : TestCloud.start(nodes, settings);
    }

    private static String options(String... settings) {
        return Stream.of(settings).map(setting -> "-D" + setting).collect(Collectors.joining(" "));
    }
}
