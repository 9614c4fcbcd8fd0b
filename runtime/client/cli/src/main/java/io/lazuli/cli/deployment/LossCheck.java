package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Keyboard;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Names the files that an update would delete with its programs, and gives a person at a terminal time to stop it. */
final class LossCheck {

    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);
    private static final String INCOMPLETE = "lazuli: warning: not all files of the running programs could be checked; "
            + "an update deletes those outside volumes";

    @Option(names = {"-y", "--yes"},
            description = "Do not wait before files that programs wrote outside volumes are deleted. Only a terminal waits.")
    private boolean yes;

    @Mixin
    private LossGuard guard;

    /** @param digest null if the package stays */
    void run(AdminClient admin, Console console, String name, String digest, Overrides given) {
        ConfigApi.Losses found = guard.ask(admin.impatient(LossGuard.TIMEOUT),
                ConfigApi.LOSSES, new ConfigApi.Compare(name, digest, given.changeWith(List.of()), given.body()));
        guard.refuseIfAsked(found, "the programs of " + name + " have", "");
        if (!found.losses().isEmpty()) {
            console.note("lazuli: warning: this update deletes what the programs of " + name + " have written outside volumes:");
            LossGuard.linesOf(found).forEach(console::note);
        }
        if (found.partial()) {
            console.note(INCOMPLETE);
        }
        if (!found.losses().isEmpty()) {
            try {
                Thread.sleep(announceWait(Keyboard.find().isPresent(), console::note));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CliException(name + " was not changed");
            }
        }
    }

    /** A staged version replaces only the one that was staged before it. */
    void runForStaging(AdminClient admin, Console console, String name) {
        guard.check(admin, ConfigApi.EndingCommand.of(name, "discard")).print(console);
    }

    /** It asks nothing, because a script may have inherited the terminal. */
    Duration announceWait(boolean onTerminal, Consumer<String> note) {
        if (yes || !onTerminal) {
            return Duration.ZERO;
        }
        note.accept("Ctrl-C keeps these files. The update goes on in " + GRACE_PERIOD.toSeconds() + " s; --yes skips the wait.");
        return GRACE_PERIOD;
    }
}
