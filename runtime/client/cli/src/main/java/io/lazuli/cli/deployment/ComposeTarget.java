package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.PackageApi;
import io.lazuli.api.gateway.GatewayApi;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.compose.DeployTarget;
import io.lazuli.packing.compose.GeneratedVariable;
import io.lazuli.packing.compose.WebPort;
import io.lazuli.packing.image.ImageLock;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the questions of a compose file from the cloud. It asks for each thing only if the file needs it. */
final class ComposeTarget implements DeployTarget {

    private static final String WEB = "web";

    private final ImageApplication.Resolved cloud;
    private final AdminClient admin;
    private final OverrideOptions overrides;
    private final TemplateSecrets secrets;
    private List<ConfigApi.Setting> settings;
    private PackageApi.DeclaredSettings declared;
    private List<VolumeApi.Summary> volumes;

    ComposeTarget(ImageApplication.Resolved cloud, AdminClient admin, OverrideOptions overrides) {
        this.cloud = cloud;
        this.admin = admin;
        this.overrides = overrides;
        this.secrets = new TemplateSecrets(cloud.name(), this, admin,
                cloud.live().map(live -> admin.inProject(Optional.of(live.projectOrDefault()))).orElse(admin));
    }

    TemplateSecrets secrets() {
        return secrets;
    }

    @Override
    public Optional<String> name() {
        return Optional.of(cloud.name());
    }

    @Override
    public boolean knowsComposeKeys() {
        return cloud.formatLevel() >= FormatLevel.COMPOSE;
    }

    private Stream<Deployment.Role> liveRoles() {
        return cloud.live().stream().flatMap(live -> live.roles().stream());
    }

    @Override
    public Set<String> roles() {
        return liveRoles().map(Deployment.Role::name).collect(Collectors.toSet());
    }

    /** Those of the live deployment, with the values that look like secrets masked. */
    List<ConfigApi.Setting> settings() {
        if (settings == null) {
            settings = roles().isEmpty() ? List.of()
                    : patiently(() -> admin.call(ConfigApi.SHOW, new OfDeployment(cloud.name()))).settings();
        }
        return settings;
    }

    /** What earlier deploys of the file have sent, and what people have set since. */
    ComposeSettings liveSettings() {
        return roles().isEmpty() ? ComposeSettings.NONE : new ComposeSettings(cloud.name(), settings(),
                Objects.requireNonNullElse(declared().requiredByImages(), Map.of()));
    }

    /** Only a deployment with roles has a package to ask about. */
    private PackageApi.DeclaredSettings declared() {
        if (declared == null) {
            String digest = cloud.live().orElseThrow().packageDigest();
            declared = patiently(() -> admin.call(PackageApi.SETTINGS, new PackageApi.OfPackage(digest)));
        }
        return declared;
    }

    @Override
    public boolean hasSetting(String key) {
        return settings().stream().anyMatch(setting -> setting.key().equals(key));
    }

    private Stream<Deployment.Role> publicRoles() {
        return liveRoles().filter(role -> role.kind().equals(WEB) && role.image() != null);
    }

    /** The package has the choice of {@code --web}. Routes that a person has set would hide it. */
    @Override
    public List<WebPort> webPorts() {
        return publicRoles().flatMap(role -> listenersOf(role).flatMap(listener -> portsOf(role, listener))).toList();
    }

    private Stream<WebPort> portsOf(Deployment.Role role, Deployment.Endpoint listener) {
        Map<String, List<String>> packageRoutes = Objects.requireNonNullElse(declared().routes(), Map.of());
        List<String> paths = Stream.concat(Stream.of(WebPort.ROOT).filter(any -> listener.name().equals(WEB)),
                packageRoutes.getOrDefault(listener.name(), List.of()).stream().filter(route -> route.startsWith("/"))).toList();
        // The role keeps its own port, although an endpoint without a path would come first.
        boolean hasOwnAddress = paths.isEmpty() || (role.endpoints() != null && !paths.contains(WebPort.ROOT));
        return Stream.concat(paths.stream().map(path -> new WebPort(role.name(), listener.port(), WebPort.MAIN, path)),
                Stream.of(new WebPort(role.name(), listener.port(), listener.name(), WebPort.ROOT)).filter(any -> hasOwnAddress));
    }

    /** The role itself in the form of an endpoint, and then its endpoints. */
    private static Stream<Deployment.Endpoint> listenersOf(Deployment.Role role) {
        return Stream.concat(Stream.of(new Deployment.Endpoint(role.name(), role.image().port(), role.routes(), role.urls())),
                Stream.ofNullable(role.endpoints()).flatMap(List::stream));
    }

    @Override
    public Optional<String> hostOf(String listener) {
        List<String> given = overrides.routesOf(listener);
        Stream<String> routes = !given.isEmpty() || overrides.takesBackRoutesOf(listener) ? given.stream()
                : publicRoles().flatMap(ComposeTarget::listenersOf).filter(live -> live.name().equals(listener))
                        .flatMap(live -> Stream.ofNullable(live.routes())).flatMap(List::stream);
        return routes.map(route -> route.strip().replaceFirst("/$", "")).filter(route -> route.matches("[^/*]+")).findFirst();
    }

    @Override
    public URI url(String deployment, String listener, Optional<String> host) {
        return URI.create(Lookup.requireSupport("cannot tell the addresses of a template", () -> patiently(() -> admin.call(
                GatewayApi.ADDRESS, new GatewayApi.OfRole(deployment, listener, host.orElse(""))))).url());
    }

    @Override
    public boolean hasVolume(String volume) {
        return volumes().stream().anyMatch(known -> known.name().equals(volume));
    }

    @Override
    public boolean hasStoredVolume(String volume) {
        return volumes().stream().anyMatch(known -> known.name().equals(volume) && known.newest() != null);
    }

    /** Also those that are kept after a removal. */
    List<VolumeApi.Summary> volumes() {
        if (volumes == null) {
            volumes = Lookup.find(admin, VolumeApi.LIST, new VolumeApi.ListVolumes(cloud.name())).stream()
                    .flatMap(all -> all.volumes().stream()).filter(volume -> volume.id() != null).toList();
        }
        return volumes;
    }

    @Override
    public List<Integer> exposedPorts(String image) {
        return Optional.ofNullable(cloud.lock().images().get(image)).map(ImageLock.Entry::exposedPorts).orElse(List.of());
    }

    @Override
    public boolean hasSecretOf(Collection<GeneratedVariable> variables) {
        return secrets.holdsAnyOf(variables);
    }

    @Override
    public Set<String> emptyVariables() {
        return secrets.emptyVariables();
    }
}
