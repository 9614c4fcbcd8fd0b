package io.lazuli.cli.install;

import static io.lazuli.cli.install.SystemInstallation.UNIT;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.util.Optional;

/** The node as a unit of a running systemd. */
final class SystemdService implements NodeService {

    /** Why systemd has not started the node. */
    private Optional<String> refusal = Optional.empty();

    /** It returns when the node serves, waits for others or has ended. None of that depends on this command. */
    @Override
    public void start() throws IOException {
        Programs.run("systemctl", "daemon-reload");
        try {
            Programs.run("systemctl", "enable", "--now", UNIT);
        } catch (CliException e) {
            refusal = Optional.of(e.getMessage());
        }
    }

    @Override
    public String startCommand() {
        return "sudo systemctl start " + UNIT;
    }

    @Override
    public Optional<String> failure() throws IOException {
        return refusal.isEmpty() && Programs.succeeds("systemctl", "is-active", "--quiet", UNIT) ? Optional.empty()
                : Optional.of(Programs.run("journalctl", "--unit", UNIT, "--lines", SHOWN_LINES, "--output", "cat")
                        + refusal.map(text -> "\n" + text).orElse(""));
    }

    @Override
    public void stop() throws IOException {
        if (SystemInstallation.hasUnit()) {
            Programs.run("systemctl", "disable", "--now", UNIT);
        }
        // Somebody may have started it by hand.
        new DetachedService(NodeLayout.SYSTEM).stop();
    }

    @Override
    public String advice() {
        return "systemd runs the node as " + UNIT + ", also after a reboot.";
    }
}
