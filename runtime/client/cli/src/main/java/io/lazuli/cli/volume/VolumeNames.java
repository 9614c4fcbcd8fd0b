package io.lazuli.cli.volume;

import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the volumes that {@code deployment[/role[/index]][/name]} means. Pure. */
final class VolumeNames {

    private VolumeNames() {}

    static String deploymentOf(String text) {
        return text.split("/", -1)[0];
    }

    /** @param identity equal for volumes between which the command need not choose */
    static VolumeApi.Summary choose(String text, List<VolumeApi.Summary> all, Function<VolumeApi.Summary, Object> identity) {
        List<VolumeApi.Summary> meant = all.stream().filter(volume -> matches(text, volume)).toList();
        if (meant.isEmpty()) {
            throw new CliException("there is no volume " + text
                    + (all.isEmpty() ? "; 'lazuli volume list' shows all" : "; the deployment has " + names(all)));
        }
        if (meant.stream().map(identity).distinct().count() > 1) {
            throw new CliException(text + " can mean several volumes; name one of " + names(meant));
        }
        return meant.getFirst();
    }

    private static boolean matches(String text, VolumeApi.Summary volume) {
        Stream<String> users = Stream.ofNullable(volume.users()).flatMap(List::stream).map(VolumeApi.User::role);
        return Stream.concat(Stream.of(volume.deployment()), Stream.concat(Stream.of(volume.role()), users)
                        .map(role -> volume.deployment() + "/" + role)
                        .flatMap(role -> Stream.of(role, role + "/" + volume.index())))
                .anyMatch(start -> text.equals(start) || text.equals(start + "/" + volume.name()));
    }

    private static String names(List<VolumeApi.Summary> volumes) {
        return volumes.stream().map(VolumeApi.Summary::fullName).collect(Collectors.joining(", "));
    }
}
