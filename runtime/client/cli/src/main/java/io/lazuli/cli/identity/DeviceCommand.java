package io.lazuli.cli.identity;

import io.lazuli.api.identity.DeviceApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "device", description = "Makes, lists and revokes the passwords with which devices mount containers.",
        subcommands = {DeviceCommand.Add.class, DeviceCommand.ListDevices.class, DeviceCommand.Revoke.class})
final class DeviceCommand extends CloudCommand {

    @Override
    public Integer call() {
        return options().execute("device", "list");
    }

    private abstract static class OfUser extends IdentityCall {

        @Option(names = "--user", paramLabel = "USER", description = "For administrators: this user's, and not your own.")
        private String user;

        OfUser() {
            super("device passwords");
        }

        final boolean isOwn() {
            return user == null;
        }

        final String user() {
            return checked("user", user);
        }
    }

    private abstract static class OneDevice extends OfUser {

        @Parameters(index = "0", paramLabel = "NAME", description = "The device, such as phone.")
        private String name;

        final DeviceApi.OfDevice own() {
            return new DeviceApi.OfDevice(checked("device", name));
        }

        final DeviceApi.OfUsersDevice others() {
            return new DeviceApi.OfUsersDevice(user(), own().device());
        }
    }

    @Command(name = "add", description = "Makes a password for one device, and prints it with address and user.")
    static final class Add extends OneDevice {

        @Override
        protected void run() {
            DeviceApi.Added added = isOwn() ? show(DeviceApi.ADD_OWN, own(), Add::text)
                    : show(DeviceApi.ADD, others(), Add::text);
            Long end = added.device().expiresAtMillis();
            hint("Give these to Finder (Go, Connect to Server), Explorer (Map network drive) or an app that speaks WebDAV.\n"
                    + "The password is not shown again" + (end == null ? "." : ", and works until " + time(end) + "."));
            warn(added.warnings());
        }

        private static String text(DeviceApi.Added added) {
            return new Table("Address", Console.plain(added.address())).row("User", added.user())
                    .row("Password", added.password()).toString();
        }
    }

    @Command(name = "list", description = "Lists the devices that have a password, with their last use.")
    static final class ListDevices extends OfUser {

        @Override
        protected void run() {
            warn((isOwn() ? show(DeviceApi.OWN_DEVICES, ListDevices::text)
                    : show(DeviceApi.DEVICES, new UserApi.OfName(user()), ListDevices::text)).warnings());
        }

        private static String text(DeviceApi.Devices all) {
            if (all.devices().isEmpty()) {
                return all.user().isEmpty() ? "Only users have devices. Sign in with 'lazuli login', or give --user."
                        : "No devices. 'lazuli device add NAME' makes a password for one.";
            }
            Table table = new Table("DEVICE", "STATE", "CREATED", "BY", "LAST USED", "EXPIRES");
            all.devices().forEach(device -> table.row(device.name(), device.state(), time(device.createdAtMillis()),
                    device.createdBy(), timeOrDash(device.lastUsedAtMillis()), timeOrDash(device.expiresAtMillis())));
            return table.toString();
        }

        private static String timeOrDash(Long millis) {
            return millis == null ? "-" : time(millis).toString();
        }
    }

    @Destroys
    @Command(name = "revoke", description = "Ends the password of a device, within seconds on all nodes.")
    static final class Revoke extends OneDevice {

        @Override
        protected void run() {
            String text = Console.plain("Revoked the password of " + own().device() + ".");
            if (isOwn()) {
                show(DeviceApi.REVOKE_OWN, own(), done -> text);
            } else {
                show(DeviceApi.REVOKE, others(), done -> text);
            }
        }
    }
}
