package io.lazuli.cli.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code lazuli recover}. The command line shows them as help, and the node's libraries act on them. */
public final class RecoverOptions {

    @Option(names = "--from", required = true, arity = "1..*", paramLabel = "NODE-DIR",
            description = "Data directories and further disks of stopped nodes. Name all that are left.")
    public List<Path> from;

    @Option(names = "--to", paramLabel = "DIR", description = "Directory of the new cloud; new or empty.")
    public Optional<Path> to = Optional.empty();

    @Option(names = "--to-disk", arity = "1..*", paramLabel = "DIR",
            description = "Empty directories that become further disks of the new node, and take a share of the chunks.")
    public List<Path> toDisks = new ArrayList<>();

    @Option(names = "--confirm", description = "Write the new cloud, and accept the loss of what is missing.")
    public boolean confirm;

    @Option(names = "--old-config", paramLabel = "FILE",
            description = "Configuration of an old node, for accounts, admin token and settings (default: NODE-DIR/node.conf).")
    public Optional<Path> oldConfig = Optional.empty();

    @Option(names = "--master-key", paramLabel = "FILE",
            description = "File with the master key (default: NODE-DIR/master.key, and what the old configuration names).")
    public Optional<Path> masterKey = Optional.empty();

    @Option(names = "--port-offset", paramLabel = "K",
            description = "Number to add to every default port of the new cloud (default: the ports of the old one).")
    public Optional<Integer> portOffset = Optional.empty();

    @Option(names = "--diverged",
            description = "Use the replicas that were set aside as diverged, to read their writes in a second cloud.")
    public boolean diverged;
}
