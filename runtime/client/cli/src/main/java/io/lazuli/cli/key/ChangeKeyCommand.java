package io.lazuli.cli.key;

import io.lazuli.api.keys.MasterKeyApi;
import io.lazuli.api.keys.MasterKeyApi.KeyHolder;
import io.lazuli.api.keys.MasterKeyApi.MasterKeyState;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.local.LocalKeys;
import io.lazuli.cli.terminal.CliException;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "change", description = {
    "Changes the master key of a running cloud.",
    "For the cloud of this machine it makes the new key. Elsewhere it takes the last one in the nodes' files."})
final class ChangeKeyCommand extends CloudCommand {

    @Destroys
    @Option(names = "--lost", description = "The key in use is lost. Give up the secrets and keys that it encrypts.")
    private boolean lost;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        AdminClient admin = adminOfCloud();
        MasterKeyState before = admin.call(MasterKeyApi.STATE);
        if (before.id() == null) {
            throw new CliException("the cloud has no master key; 'lazuli key create' makes one");
        }
        boolean local = options().endpoints().isEmpty() && options().installed().isEmpty();
        String id = local ? new LocalKeys(directory()).add(before.id()) : added(before);
        print(KeySwitch.to(id, lost, admin, console()), json, after -> "The master key is " + after.id() + " now. "
                + (local ? "Replace your copy with " + new LocalKeys(directory()).file() + "."
                        : "Nodes that are down need the new file before they serve again.")
                + (after.lostIds().contains(before.id())
                        ? "\nRoll both keys of each account that is not configured, and set each secret anew." : ""));
        return 0;
    }

    private static String added(MasterKeyState state) {
        return state.nodes().stream().map(KeyHolder::newestId).filter(Objects::nonNull).filter(id -> !id.equals(state.id()))
                .findFirst().orElseThrow(() -> new CliException("no node has read a newer key than " + state.id()
                        + "; add one with 'lazuli key add FILE', give every node that file, and watch 'lazuli key status'"));
    }
}
