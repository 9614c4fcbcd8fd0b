package io.lazuli.cli.key;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.LocalKeys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "add", description = "Adds a new master key to a file. It is the first step of a change on several machines.")
final class AddKeyCommand extends CloudCommand {

    @Parameters(paramLabel = "FILE", description = "A copy of the nodes' master.key.")
    private Path file;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        List<MasterKey> keys = LocalKeys.withNewKey(present());
        try {
            MasterKeyFile.write(file, keys);
        } catch (IOException e) {
            throw new CliException("cannot write " + file + ": " + e);
        }
        if (json) {
            printJson(Map.of("id", keys.getLast().id(), "file", file.toString()));
        } else {
            console().print("Added the master key " + keys.getLast().id() + " to " + file
                    + ". Give every node this file, then run 'lazuli key change'.");
        }
        return 0;
    }

    private List<MasterKey> present() {
        try {
            List<MasterKey> keys = MasterKeyFile.read(file);
            if (keys.isEmpty()) {
                throw new CliException("there is no file " + file + "; 'lazuli key create FILE' makes a first key");
            }
            return keys;
        } catch (IOException e) {
            throw new CliException(e.getMessage());
        }
    }
}
