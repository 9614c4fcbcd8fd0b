package io.lazuli.cli.deployment;

import io.lazuli.api.Name;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.image.ArchiveImage;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.compose.ComposeBuild;
import io.lazuli.packing.compose.ComposeException;
import io.lazuli.packing.compose.ComposeFile;
import io.lazuli.packing.compose.ComposeOptions;
import io.lazuli.packing.compose.DeployTarget;
import io.lazuli.packing.compose.WebPort;
import io.lazuli.packing.image.ImageLock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A compose file, with the choice of its public services. It is read again when the cloud is known. */
final class ComposeApplication implements ImageApplication {

    private static final String NO_WEB = "none";
    private static final Pattern WEB = Pattern.compile("([^:]*+):([^/]*+)(.*+)");

    private final Path file;
    private final SourceRequest request;
    private final Console console;
    private ComposeOptions options;
    private ComposeFile compose;
    private Optional<ComposeTarget> target = Optional.empty();
    /** It holds unless a cloud is asked, which may have the volumes that take the place of the refused folders. */
    private Optional<CliException> offlineRefusal = Optional.empty();

    ComposeApplication(Path file, SourceRequest request) {
        ImageFlags flags = request.imageFlags();
        this.file = file;
        this.request = request;
        this.console = request.console();
        options = new ComposeOptions(request.environment(), request.overrides().takeEnvFiles(), flags.profiles,
                !request.buildFlags().declinesBuild(), flags.without, flags.asVolumes, Optional.empty());
        compose = readOffline();
        if (flags.web.contains(NO_WEB) && flags.web.size() > 1) {
            throw new CliException("--web " + NO_WEB + " cannot stand beside another --web");
        }
        if (!flags.web.isEmpty()) {
            options = options.withWeb(flags.web.stream().filter(text -> !text.equals(NO_WEB)).map(this::web).toList());
            compose = readOffline();
        }
    }

    /** A folder that cannot be sent is no fault if it turns out to be a volume of the deployment. */
    private ComposeFile readOffline() {
        offlineRefusal = Optional.empty();
        try {
            return read(offline(false));
        } catch (CliException refused) {
            offlineRefusal = Optional.of(refused);
            try {
                return ComposeFile.read(file, options, offline(true));
            } catch (ComposeException alsoWithVolumes) {
                throw refused;
            }
        }
    }

    private DeployTarget offline(boolean hasVolumes) {
        return new DeployTarget() {
            @Override
            public Optional<String> name() {
                return Optional.ofNullable(request.name()).filter(given -> given.matches(Name.DEPLOYMENT.pattern()));
            }

            @Override
            public boolean hasVolume(String volume) {
                return hasVolumes;
            }
        };
    }

    private ComposeFile read(DeployTarget asked) {
        try {
            return ComposeFile.read(file, options, asked);
        } catch (ComposeException e) {
            throw new CliException(file + " cannot be deployed as it is:\n" + e.getMessage());
        }
    }

    private WebPort web(String text) {
        Map<String, String> roles = compose.lastingRoles();
        Matcher parts = WEB.matcher(text);
        String role = parts.matches() ? roles.getOrDefault(parts.group(1), parts.group(1)) : "";
        if (!roles.containsValue(role)) {
            throw new CliException("write --web SERVICE:PORT, not '" + text + "'; SERVICE is one of "
                    + String.join(", ", roles.keySet()));
        }
        return WebPort.of(role, ImageFlags.port(parts.group(2)), parts.group(3));
    }

    @Override
    public String label() {
        return file.toString();
    }

    Map<String, ComposeBuild> builds() {
        return compose.builds();
    }

    @Override
    public Set<String> builtImages() {
        return builds().keySet();
    }

    Path folder() {
        return file.toAbsolutePath().normalize().getParent();
    }

    @Override
    public DefaultName defaultName() {
        return compose.name().map(name -> new DefaultName(name, false))
                .orElseGet(() -> new DefaultName(ProjectName.ofDeployment(Objects.toString(folder().getFileName(), "")), true));
    }

    @Override
    public boolean succeeds(String role) {
        return compose.settings().containsKey(role);
    }

    @Override
    public List<String> references() {
        return LocalPackage.packing(label(), () -> ImageLock.references(compose.serviceConf()));
    }

    @Override
    public Optional<ArchiveImage> archive(String reference) {
        return ImageApplication.archiveIn(folder(), reference, console);
    }

    @Override
    public void learn(Resolved cloud) {
        target = Optional.of(new ComposeTarget(cloud, request.command().admin(), request.overrides()));
        compose = read(target.get());
        target.get().secrets().readLiveValues(compose, console);
        if (!target.get().emptyVariables().isEmpty()) {
            compose = read(target.get());
        }
        if (options.web().isEmpty()) {
            cloud.live().stream().flatMap(live -> live.roles().stream()).filter(role -> role.kind().equals("web"))
                    .forEach(this::refuseToDrop);
        }
    }

    /** The deployment's plain address must not go to another role by itself. */
    private void refuseToDrop(Deployment.Role role) {
        boolean hasPlainAddress = target.orElseThrow().webPorts().stream().anyMatch(port ->
                port.equals(new WebPort(role.name(), port.port(), WebPort.MAIN, WebPort.ROOT)));
        if (!compose.isPublic() || (hasPlainAddress && !compose.lastingRoles().containsValue(role.name()))) {
            throw new CliException("the public role '" + role.name() + "' would go; add --web SERVICE:PORT, or --web " + NO_WEB);
        }
    }

    @Override
    public String serviceConf(Optional<Deployment> live, ImageLock lock) {
        if (target.isEmpty() && offlineRefusal.isPresent()) {
            throw offlineRefusal.get();
        }
        String conf = compose.serviceConf();
        compose.warnings().forEach(warning -> console.note("lazuli: warning: " + warning));
        if (options.web().isEmpty() && !compose.isPublic()) {
            console.note("No service is public; --web SERVICE:PORT names one.");
        }
        return conf;
    }

    @Override
    public PackageDraft files() {
        return compose.files();
    }

    @Override
    public void addTo(Overrides given, Optional<Deployment> live) {
        target.ifPresent(known -> known.secrets().addTo(given, compose));
        target.filter(any -> !given.reset()).map(ComposeTarget::liveSettings).orElse(ComposeSettings.NONE)
                .addTo(given, compose.settings());
    }

    @Override
    public void storeSecrets(Console told) {
        target.ifPresent(known -> known.secrets().store(compose, told));
    }

    @Override
    public void markMissingSecrets(Overrides given) {
        target.ifPresent(known -> known.secrets().markMissing(given));
    }
}
