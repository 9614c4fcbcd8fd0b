package io.lazuli.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code rclone bisync} through a container. It watches nothing, so it is run on A right after a change, and then on B. */
final class RclonePeer implements SyncTool {

    private final Path program;
    private final Path directory;
    private final Servers servers;
    private final SyncContainer container;
    private final SyncContainer checked;
    private List<List<String>> runs = List.of();

    /** @param checked the container of the folder that is only checked */
    RclonePeer(Path program, Path directory, Servers servers, SyncContainer container, SyncContainer checked) {
        this.program = program;
        this.directory = directory;
        this.servers = servers;
        this.container = container;
        this.checked = checked;
    }

    @Override
    public String name() {
        return "rclone bisync";
    }

    @Override
    public List<Process> start(Path a, Path b, List<CountedLink> links) throws IOException, InterruptedException {
        SyncContainer ofA = container.behind(links.getFirst());
        SyncContainer ofB = container.behind(links.getLast());
        servers.run("rclone", bisync(a, ofA, "--resync"));
        servers.run("rclone", bisync(b, ofB, "--resync"));
        runs = List.of(bisync(a, ofA), bisync(b, ofB));
        return List.of();
    }

    @Override
    public void carry() throws IOException, InterruptedException {
        for (List<String> run : runs) {
            servers.run("rclone", run);
        }
    }

    @Override
    public void learn(Path folder) throws IOException, InterruptedException {
        servers.run("rclone", bisync(folder, checked, "--resync"));
    }

    @Override
    public Check check(Path folder) throws IOException, InterruptedException {
        return Check.of(servers.start("rclone", bisync(folder, checked)), servers.log("rclone"), Optional.empty());
    }

    private List<String> bisync(Path folder, SyncContainer remote, String... more) {
        List<String> line = new ArrayList<>(List.of(program.toString(), "bisync", folder.toString(),
                ":azureblob:" + remote.name(), "--azureblob-sas-url=" + remote.account() + "?" + remote.signature(),
                "--azureblob-no-check-container", "--config=/dev/null", "--workdir=" + directory.resolve("rclone-state"),
                "--transfers=16", "--checkers=16", "--fast-list", "--exclude=/.*/**"));
        line.addAll(List.of(more));
        return line;
    }
}
