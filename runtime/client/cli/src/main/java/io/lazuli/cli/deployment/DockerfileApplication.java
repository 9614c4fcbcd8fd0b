package io.lazuli.cli.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.image.ArchiveImage;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.ImageProcfile;
import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.SourceFolder;
import io.lazuli.packing.image.ImageLock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A folder whose Dockerfile the cloud builds. The image runs the roles that the folder declares, or else one role. */
final class DockerfileApplication implements ImageApplication {

    static final String IMAGE = ImageLock.OF_FOLDER;

    private static final String REFERENCE = ImageLock.builtReference(IMAGE);
    /** Of an image that exposes several ports or none, in the order of preference. */
    private static final List<Integer> USUAL_PORTS = List.of(8080, 80);
    /** A role with one of these keys runs no command. */
    private static final List<String> WITHOUT_COMMAND = List.of("site", "war", "class", "image");

    private final DefaultName name;
    private final SourceFolder folder;
    private final SingleImage single;
    private final String text;
    private final Map<String, Config> roles;
    /** It does unless a service.conf has the roles. */
    private final boolean takesFlags;
    private final Console console;

    DockerfileApplication(DefaultName name, SourceFolder folder, SourceRequest request) throws IOException, PackingException {
        ImageFlags flags = request.imageFlags();
        ImageFlags.Arguments given = request.given();
        this.name = name;
        this.folder = folder;
        this.console = request.console();
        this.single = new SingleImage(given.source(), REFERENCE, Optional.empty(), flags, given.command());
        String written = folder.serviceConf().orElse("");
        this.takesFlags = ServiceConfText.roles(written).isEmpty();
        Optional<String> ofProcfile = takesFlags ? ImageProcfile.addTo(written, folder.outline()) : Optional.empty();
        this.text = ofProcfile.orElse(written);
        this.roles = ServiceConfText.roles(text);
        SingleImage.checkPort(flags);
        flags.refuse(List.of("--image"), "an image that is built already");
        if (ofProcfile.isPresent()) {
            String remedy = "to run the image's own command, name Procfile in .lazuliignore";
            flags.refuse(List.of("--kind", "--entrypoint"), "a Dockerfile without a Procfile; " + remedy);
            console.note("The lines of the Procfile run in the Dockerfile's image; " + remedy + ".");
        } else if (!roles.isEmpty()) {
            flags.refuseThoseOfImage(given, "a Dockerfile without a service.conf; write it as a key of the role");
            if (roles.values().stream().noneMatch(DockerfileApplication::runsCommand)) {
                throw new PackingException("no role of the service.conf can run in the Dockerfile's image; "
                        + "to build with a recipe, name Dockerfile in .lazuliignore");
            }
        }
    }

    private static boolean runsCommand(Config role) {
        return WITHOUT_COMMAND.stream().noneMatch(role::hasPath);
    }

    @Override
    public String label() {
        return single.label();
    }

    @Override
    public DefaultName defaultName() {
        return name;
    }

    /** Every Dockerfile has the same reference, so a guessed name never replaces a deployment. */
    @Override
    public boolean succeeds(String role) {
        return false;
    }

    @Override
    public List<String> references() {
        return List.of(REFERENCE);
    }

    @Override
    public Set<String> builtImages() {
        return Set.of(IMAGE);
    }

    @Override
    public Optional<ArchiveImage> archive(String reference) {
        return Optional.empty();
    }

    @Override
    public String serviceConf(Optional<Deployment> live, ImageLock lock) {
        List<Integer> exposed = lock.images().values().stream().flatMap(image -> image.exposedPorts().stream()).toList();
        if (roles.isEmpty()) {
            return ServiceConfText.with(text, "roles." + single.kind(live), single.role(live, kept -> port(kept, exposed)));
        }
        String conf = text;
        for (String role : roles.keySet().stream().filter(role -> runsCommand(roles.get(role))).toList()) {
            Config keys = roles.get(role);
            conf = ServiceConfText.with(conf, ConfigUtil.joinPath("roles", role, "image"), ConfigUtil.quoteString(REFERENCE));
            if ("web".equals(keys.root().unwrapped().get("kind")) && !keys.hasPath("port")) {
                conf = ServiceConfText.with(conf, ConfigUtil.joinPath("roles", role, "port"),
                        Integer.toString(takesFlags ? portOfLine(live, role, exposed) : port(Optional.empty(), exposed)));
            }
        }
        return conf;
    }

    private int portOfLine(Optional<Deployment> live, String line, List<Integer> exposed) {
        Optional<Integer> kept = live.stream().flatMap(deployment -> deployment.roles().stream())
                .filter(role -> role.name().equals(line) && role.image() != null && role.image().reference().equals(REFERENCE))
                .map(role -> role.image().port()).filter(port -> port > 0).findFirst();
        return single.flags().port != null ? ImageFlags.port(single.flags().port) : port(kept, exposed);
    }

    /** @param live the port of the version that runs */
    private int port(Optional<Integer> live, List<Integer> exposed) {
        int port = live.or(() -> USUAL_PORTS.stream().filter(exposed::contains).findFirst())
                .or(() -> exposed.stream().findFirst()).orElse(USUAL_PORTS.getFirst());
        if (live.isPresent() ? !exposed.isEmpty() && !exposed.contains(port) : exposed.size() != 1) {
            console.note("The program must serve HTTP on port " + port + ", which it finds in $PORT"
                    + (exposed.isEmpty() ? "" : "; the image exposes " + exposed)
                    + (takesFlags ? ". --port" : ". 'port'") + " names another"
                    + (roles.isEmpty() ? ", and --kind worker needs none." : "."));
        }
        return port;
    }

    @Override
    public PackageDraft files() throws IOException, PackingException {
        return roles.values().stream().allMatch(role -> runsCommand(role) && !role.hasPath("files"))
                ? PackageDraft.of(folder.pages(text)) : PackageDraft.of(folder.select().tree());
    }

    @Override
    public void addTo(Overrides given, Optional<Deployment> live) {
        single.addTo(given, live);
    }
}
