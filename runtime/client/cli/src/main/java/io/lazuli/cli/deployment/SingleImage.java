package io.lazuli.cli.deployment;

import com.typesafe.config.ConfigUtil;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.image.ArchiveImage;
import io.lazuli.cli.image.RegistryImage;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.ConfText;
import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.image.ImageLock;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One image as one role, which is named after its kind. What overrides the image is set by hand, so an update keeps it.
 *
 * @param label the reference, or the name of the archive
 */
record SingleImage(String label, String reference, Optional<ArchiveImage> opened, ImageFlags flags, List<String> command)
        implements ImageApplication {

    private static final String WEB = "web";

    static SingleImage ofRegistry(ImageFlags flags, List<String> command) {
        checkPort(flags);
        if (PackageDraft.namesArchive(flags.image) || flags.image.matches("[^:]*\\.(tar|tgz|tar\\.gz|tar\\.zst)")) {
            throw new CliException("--image names an image of a registry; for a file write 'lazuli deploy " + flags.image + "'");
        }
        RegistryImage.parse(flags.image);
        return new SingleImage(flags.image, flags.image, Optional.empty(), flags, command);
    }

    static Optional<SingleImage> ofArchive(Path file, ImageFlags flags, List<String> command, Console console) {
        checkPort(flags);
        String name = String.valueOf(file.toAbsolutePath().normalize().getFileName());
        return ArchiveImage.open(file, Optional.ofNullable(flags.image), console).map(archive -> new SingleImage(name,
                archive.reference().orElse("./" + name + (flags.image == null ? "" : "#" + flags.image)),
                Optional.of(archive), flags, command));
    }

    static void checkPort(ImageFlags flags) {
        if (flags.port != null) {
            ImageFlags.port(flags.port);
            if (flags.kind != null && flags.kind != ImageFlags.Kind.WEB) {
                throw new CliException("--port makes a web role; give a worker its port with --key worker.ports.NAME=PORT");
            }
        }
    }

    @Override
    public DefaultName defaultName() {
        String name = opened.isEmpty() ? RegistryImage.parse(reference).repository().replaceFirst(".*/", "")
                : label.replaceFirst("(?i)\\.(tar|tgz|tar\\.\\w+)$", "").replaceFirst("-[0-9][0-9a-z.-]*$", "");
        return new DefaultName(ProjectName.ofDeployment(name), true);
    }

    @Override
    public boolean succeeds(String role) {
        return (flags.kind == null && flags.port == null) || role.equals(kind(Optional.empty()));
    }

    @Override
    public List<String> references() {
        return List.of(reference);
    }

    @Override
    public Optional<ArchiveImage> archive(String any) {
        return opened;
    }

    @Override
    public boolean needsLiveDeployment() {
        return kind(Optional.empty()).equals(WEB) && flags.port == null;
    }

    @Override
    public String serviceConf(Optional<Deployment> live, ImageLock lock) {
        return "roles." + kind(live) + " "
                + role(live, kept -> kept.orElseThrow(() -> askForPort(lock.images().get(reference).exposedPorts()))) + "\n";
    }

    /** @param defaultPort is given the port of the live role, if there is one */
    String role(Optional<Deployment> live, Function<Optional<Integer>, Integer> defaultPort) {
        String kind = kind(live);
        Map<String, String> keys = new LinkedHashMap<>(Map.of("kind", kind));
        keys.put("image", ConfigUtil.quoteString(reference));
        if (kind.equals(WEB)) {
            keys.put("port", Optional.ofNullable(flags.port).map(ImageFlags::port)
                    .orElseGet(() -> defaultPort.apply(liveRole(live).map(role -> role.image().port()).filter(port -> port > 0)))
                    .toString());
        }
        return ConfText.block(keys);
    }

    private CliException askForPort(List<Integer> exposed) {
        String ports = exposed.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return new CliException(label + " exposes " + switch (exposed.size()) {
            case 0 -> "no port; add --port PORT";
            case 1 -> "the port " + ports + "; add --port " + ports;
            default -> "the ports " + ports + "; add --port with one of them";
        } + " if it serves HTTP there, or else --kind worker or --kind job");
    }

    String kind(Optional<Deployment> live) {
        if (flags.kind != null) {
            return flags.kind.name().toLowerCase(Locale.ROOT);
        }
        return flags.port != null ? WEB : liveRole(live).map(Deployment.Role::kind).orElse(WEB);
    }

    private static Optional<Deployment.Role> liveRole(Optional<Deployment> live) {
        return live.map(Deployment::roles).filter(roles -> roles.size() == 1).map(List::getFirst)
                .filter(role -> role.image() != null && role.name().equals(role.kind()));
    }

    @Override
    public PackageDraft files() {
        return new PackageDraft();
    }

    @Override
    public void addTo(Overrides given, Optional<Deployment> live) {
        Map<String, String> keys = new TreeMap<>();
        keys.put("entrypoint", flags.entrypoint == null ? null : words(List.of(flags.entrypoint)));
        keys.put("command", command.isEmpty() ? null : words(command));
        keys.put("user", flags.user);
        keys.put("working-directory", flags.workdir);
        keys.values().removeIf(Objects::isNull);
        keys.forEach((key, value) -> given.keys().add(kind(live) + "." + key + "=" + value));
    }

    private static String words(List<String> words) {
        return ConfText.list(words.stream().map(ConfText::literalWord).toList());
    }
}
