package io.lazuli.cli.volume;

import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Keyboard;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import picocli.CommandLine.Parameters;

/** A command on one volume. */
abstract class OneVolume extends ServiceCall {

    @Parameters(index = "0", paramLabel = "VOLUME", description = "DEPLOYMENT[/ROLE[/INDEX]][/NAME], as far as it is unique.")
    String name;

    private AdminClient client;

    OneVolume() {
        super("volumes");
    }

    final AdminClient client() {
        if (client == null) {
            client = admin().patient();
        }
        return client;
    }

    final List<VolumeApi.Summary> ofDeployment() {
        return client().call(VolumeApi.LIST, new VolumeApi.ListVolumes(VolumeNames.deploymentOf(name))).volumes();
    }

    final VolumeApi.Summary find() {
        return VolumeNames.choose(name, ofDeployment(), VolumeApi.Summary::fullName);
    }

    final Reply<VolumeApi.Detail> show(VolumeApi.Summary volume) {
        return client().ask(VolumeApi.SHOW,
                new VolumeApi.OfVolume(volume.deployment(), volume.role(), volume.index(), volume.name()));
    }

    /** @param maxResults null for a usual page */
    static VolumeApi.Browse browse(VolumeApi.Summary volume, long number, String path, String marker, Integer maxResults) {
        return new VolumeApi.Browse(
                volume.deployment(), volume.role(), volume.index(), volume.name(), number, path, marker, maxResults);
    }

    /** @param restore null to take a snapshot */
    final OrderWatch.Outcome order(VolumeApi.Summary volume, Long restore, String note, boolean alone) {
        var order = new VolumeApi.PlaceOrder(volume.deployment(), volume.role(), volume.index(), volume.name(),
                UUID.randomUUID().toString(), restore, note, alone ? true : null);
        return new OrderWatch(this, volume, order.requestId())
                .placeAndAwait(() -> client().callPatiently(VolumeApi.ORDER, order));
    }

    /** A sentence on the other volumes of its group; empty if there are none. */
    final String others(VolumeApi.Summary volume, String predicate) {
        return volume.grouped() != null && ofDeployment().stream().filter(one -> one.grouped() != null).count() > 1
                ? " The other volumes of its group" + predicate : "";
    }

    final void report(Object asJson, String text) {
        if (json) {
            printJson(asJson);
        } else {
            console().print(Console.plain(text));
        }
    }

    static void confirm(String question) {
        Keyboard keyboard = Keyboard.find()
                .orElseThrow(() -> new CliException("nothing was changed: there is no terminal to ask; --yes confirms"));
        if (!keyboard.confirms(question)) {
            throw new CliException("nothing was changed");
        }
    }

    /** The message of such an exception may be a path alone. */
    static String reason(IOException failure) {
        return Objects.toString(failure.getMessage(), "the input ends too early") + switch (failure) {
            case NoSuchFileException missing -> " does not exist";
            case AccessDeniedException denied -> ": permission denied";
            case FileAlreadyExistsException exists -> " exists; --force overwrites files";
            default -> "";
        };
    }
}
