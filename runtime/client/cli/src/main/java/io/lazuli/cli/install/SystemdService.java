package io.lazuli.cli.install;

import static io.lazuli.cli.install.SystemInstallation.UNIT;

import java.io.IOException;
import java.util.Optional;

/** The node as a unit of a running systemd. */
final class SystemdService implements NodeService {

    @Override
    public void start() throws IOException {
        Programs.run("systemctl", "daemon-reload");
        Programs.run("systemctl", "enable", "--now", UNIT);
    }

    @Override
    public String startCommand() {
        return "sudo systemctl start " + UNIT;
    }

    @Override
    public Optional<String> failure() throws IOException {
        return Programs.succeeds("systemctl", "is-active", "--quiet", UNIT) ? Optional.empty()
                : Optional.of(Programs.run("journalctl", "--unit", UNIT, "--lines", SHOWN_LINES, "--output", "cat"));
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
