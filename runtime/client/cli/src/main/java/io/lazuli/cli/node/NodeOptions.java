package io.lazuli.cli.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code lazuli node}. The command line shows them as help, and the node's process acts on them. */
public final class NodeOptions {

    @Option(names = "--config", paramLabel = "FILE", description = "The node's configuration (HOCON). A node needs it.")
    public Path configFile;

    @Option(names = "--join", paramLabel = "[NAME=]HOST:PORT",
            description = "Cluster address of a node of the cloud to join; repeatable. The name is used in messages.")
    public List<String> join = new ArrayList<>();

    @Option(names = "--form", description = {
        "Form the cluster if the nodes that this one knows have none.",
        "Needed at the very first start of a cloud, on one node only.",
        "A file named 'form' in the data directory says the same for one start."})
    public boolean form;

    @Option(names = "--found", description = {
        "Begin a new, empty cloud, even if this node knows others. Refused if this node has data.",
        "Do not start nodes that have data of the former cloud with it."})
    public boolean found;
}
