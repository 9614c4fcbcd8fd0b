package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.image.ArchiveImage;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.compose.ComposeBuild;
import io.lazuli.packing.compose.ComposeException;
import io.lazuli.packing.compose.ComposeFile;
import io.lazuli.packing.image.ImageLock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** A compose file, with the choice of its public service. */
final class ComposeApplication implements ImageApplication {

    private static final String NO_WEB = "none";

    private final Path file;
    private final ComposeFile compose;
    private final Console console;
    private final boolean keepsWeb;
    private final Optional<ComposeFile.Web> chosen;

    ComposeApplication(Path file, SourceRequest request) {
        ImageFlags flags = request.imageFlags();
        this.file = file;
        this.console = request.console();
        try {
            compose = ComposeFile.read(file, request.environment(), request.overrides().takeEnvFiles(), flags.profiles,
                    !request.buildFlags().declinesBuild());
        } catch (ComposeException e) {
            throw new CliException(file + " cannot be deployed as it is:\n" + e.getMessage());
        }
        keepsWeb = flags.web == null;
        chosen = Optional.ofNullable(flags.web).filter(text -> !text.equals(NO_WEB)).map(this::web);
        compose.warnings().forEach(warning -> console.note("lazuli: warning: " + warning));
    }

    private ComposeFile.Web web(String text) {
        Map<String, String> roles = compose.lastingRoles();
        String[] parts = text.split(":", 2);
        String role = roles.getOrDefault(parts[0], parts[0]);
        if (parts.length != 2 || !roles.containsValue(role)) {
            throw new CliException("write --web SERVICE:PORT, not '" + text + "'; SERVICE is one of "
                    + String.join(", ", roles.keySet()));
        }
        ComposeFile.Web web = new ComposeFile.Web(role, ImageFlags.port(parts[1]));
        compose.checkPort(web);
        return web;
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
        return LocalPackage.packing(label(), () -> ImageLock.references(compose.serviceConf(chosen)));
    }

    @Override
    public Optional<ArchiveImage> archive(String reference) {
        return ImageApplication.archiveIn(folder(), reference, console);
    }

    @Override
    public String serviceConf(Optional<Deployment> live, ImageLock lock) {
        if (!keepsWeb) {
            return compose.serviceConf(chosen);
        }
        Optional<ComposeFile.Web> kept = live.stream().flatMap(deployment -> deployment.roles().stream())
                .filter(role -> role.kind().equals("web")).findFirst().map(this::keptWeb);
        if (kept.isEmpty()) {
            console.note("No service is public; --web SERVICE:PORT names one.");
        }
        return compose.serviceConf(kept);
    }

    private ComposeFile.Web keptWeb(Deployment.Role role) {
        if (role.image() == null || !compose.lastingRoles().containsValue(role.name())) {
            throw new CliException("the public role '" + role.name() + "' would go; add --web SERVICE:PORT, or --web " + NO_WEB);
        }
        return new ComposeFile.Web(role.name(), role.image().port());
    }

    @Override
    public PackageDraft files() {
        return compose.files();
    }

    @Override
    public void addTo(Overrides given, Optional<Deployment> live, Supplier<AdminClient> admin) {
        live.filter(deployment -> !given.reset() && !deployment.roles().isEmpty())
                .map(deployment -> ComposeSettings.of(admin.get(), deployment)).orElse(ComposeSettings.NONE)
                .addTo(given, compose.settings());
    }
}
