package io.lazuli.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code lazuli sync} as the launcher of a distribution starts it, without any option that makes it faster.
 *
 * @param checked the container of the folder that is only checked
 */
record LazuliSync(Path distribution, Path directory, Servers servers, SyncContainer container, SyncContainer checked)
        implements SyncTool {

    @Override
    public String name() {
        return "lazuli sync";
    }

    @Override
    public List<Process> start(Path a, Path b, List<CountedLink> links) throws IOException {
        return List.of(servers.start("sync-a", sync(a, container.behind(links.getFirst()))),
                servers.start("sync-b", sync(b, container.behind(links.getLast()))));
    }

    @Override
    public Check check(Path folder) throws IOException, InterruptedException {
        return Check.of(servers.start("sync-check", sync(folder, checked, "--once")), servers.log("sync-check"),
                Optional.empty());
    }

    private List<String> sync(Path folder, SyncContainer remote, String... more) {
        Path home = directory.resolve("home-" + folder.getFileName());
        List<String> line = new ArrayList<>(List.of("env", "XDG_CONFIG_HOME=" + home, "XDG_STATE_HOME=" + home,
                "LAZULI_JAVA_HOME=" + System.getProperty("java.home"), distribution.resolve("bin/lazuli").toString(), "sync",
                folder.toString(), remote.account() + "/" + remote.name() + "?" + remote.signature()));
        line.addAll(List.of(more));
        return line;
    }
}
