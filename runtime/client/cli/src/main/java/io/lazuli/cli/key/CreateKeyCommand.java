package io.lazuli.cli.key;

import io.lazuli.api.keys.MasterKeyApi;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.LocalKeys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "create", description = {
    "Makes the first master key: in FILE, or for all nodes of the cloud of this machine.",
    "A cloud uses the key as soon as all its nodes have it."})
final class CreateKeyCommand extends CloudCommand {

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "A new file, to be copied to every node.")
    private Path file;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        if (file != null) {
            report(inFile(), file, "Give every node this file, and keep a copy in a safe place.");
            return 0;
        }
        if (!options().endpoints().isEmpty() || options().installed().isPresent()) {
            throw new CliException("a key is never sent to a cloud; make it with 'lazuli key create FILE', "
                    + "and copy that file to every node");
        }
        CloudDirectory cloud = directory();
        LocalKeys keys = new LocalKeys(cloud);
        boolean runs = cloud.nodes().stream().anyMatch(node -> node.process().isPresent());
        if (runs && keys.isEmpty() && adminOfCloud().call(MasterKeyApi.STATE).id() != null) {
            throw new CliException("the cloud has a master key, but no node has its file; put your copy at " + keys.file()
                    + " and run 'lazuli up', or see 'lazuli key change --help'");
        }
        String id = keys.create();
        if (runs) {
            KeySwitch.to(id, false, adminOfCloud(), console());
        }
        report(id, keys.file(), (runs ? "" : "The cloud uses it from its next start. ") + "Keep a copy in a safe place.\n"
                + "Roll the keys of accounts and set secrets anew that were stored in clear until now.");
        return 0;
    }

    private String inFile() {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new CliException(file + " exists, and a key is never overwritten; 'lazuli key add' adds one to it");
        }
        if (!Files.isDirectory(file.toAbsolutePath().getParent())) {
            throw new CliException("there is no directory " + file.toAbsolutePath().getParent());
        }
        List<MasterKey> keys = LocalKeys.withNewKey(List.of());
        try {
            MasterKeyFile.write(file, keys);
        } catch (IOException e) {
            throw new CliException("cannot write " + file + ": " + e);
        }
        return keys.getLast().id();
    }

    private void report(String id, Path place, String advice) {
        if (json) {
            printJson(Map.of("id", id, "file", place.toString()));
        } else {
            console().print("Created the master key " + id + " in " + place + ". " + advice);
        }
    }
}
