package io.lazuli.fabric;

import com.typesafe.config.ConfigUtil;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.packing.ConfText;
import io.lazuli.packing.RoleFinder;
import io.lazuli.packing.ShellLine;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Refuses a deploy whose new {@code service.conf} hides the Procfile or {@code package.json} that has given the web role, and has
 * no web role itself. Pure.
 *
 * <p>The files of a built image cannot be listed, and its package always has a {@code service.conf}. There only the roles tell.
 */
final class HiddenSiteCheck {

    private static final String RELEASE = "release";

    private HiddenSiteCheck() {}

    /** Whether the roles look like that, so that {@link #check} is due. A web role that a person has scaled to 0 may go. */
    static boolean applies(VersionSpec current, List<RoleSpec> next) {
        return hasWebRole(current.roles()) && !hasWebRole(next)
                && current.roles().stream().allMatch(HiddenSiteCheck::isProcfileLine)
                && !next.stream().allMatch(HiddenSiteCheck::isProcfileLine)
                && current.overrides().counts().getOrDefault(RoleSpec.MAIN_ROLE, 1) > 0;
    }

    /**
     * @param packaged the roles of the current package, without overrides
     * @param currentFiles what {@link io.lazuli.spec.packages.PackageSource#roleFiles} gives for it
     * @throws FabricException with both remedies
     */
    static void check(String deployment, List<RoleManifest> packaged, Set<String> currentFiles, List<RoleSpec> next,
            Set<String> nextFiles) {
        boolean wasImage = packaged.stream().anyMatch(role -> hasBuiltImage(role.options()));
        boolean isImage = next.stream().anyMatch(role -> hasBuiltImage(role.options()));
        Optional<String> known = RoleFinder.FILES_WITH_COMMANDS.stream().filter(currentFiles::contains).findFirst();
        List<String> hidden = known.map(List::of).orElse(RoleFinder.FILES_WITH_COMMANDS);
        if ((!wasImage && currentFiles.contains(RoleFinder.SERVICE_CONF))
                || (!isImage && hidden.stream().noneMatch(nextFiles::contains))) {
            return;
        }
        List<RoleManifest> lost =
                packaged.stream().filter(role -> next.stream().noneMatch(one -> one.name().equals(role.name()))).toList();
        List<String> lines = new ArrayList<>(packaged.stream()
                .filter(role -> role.kind() == RoleKind.WEB || lost.contains(role)).map(HiddenSiteCheck::confLine).toList());
        if (lost.stream().anyMatch(role -> role.options().beforeUpdate() > 0)) {
            lines.add("before-update += " + RELEASE);
        }
        throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the new service.conf replaces the "
                + String.join(" or ", hidden) + " and has no web role, so the site of '" + deployment + "' would go down. "
                + "To remove the site on purpose, run 'lazuli scale " + deployment + " " + RoleSpec.MAIN_ROLE + "=0' first. "
                + "To keep it, add this to service.conf:\n  " + String.join("\n  ", lines) + "\nThen deploy again.");
    }

    private static boolean hasWebRole(List<RoleSpec> roles) {
        return roles.stream().anyMatch(role -> role.kind() == RoleKind.WEB);
    }

    /** The start script of a {@code package.json} looks like the line {@code web}. */
    private static boolean isProcfileLine(RoleSpec role) {
        return ShellLine.of(role.options().command()).isPresent() && role.kind() == switch (role.name()) {
            case RoleSpec.MAIN_ROLE -> RoleKind.WEB;
            case RELEASE -> RoleKind.JOB;
            default -> RoleKind.WORKER;
        };
    }

    /** The images of a compose file have the names of its services. */
    private static boolean hasBuiltImage(RoleOptions role) {
        return role.image().holdsApplication() || role.image().reference().equals(ImageLock.builtReference(ImageLock.OF_FOLDER));
    }

    /** The role as a {@code service.conf} declares it. A build adds image and port by itself. */
    private static String confLine(RoleManifest role) {
        List<String> command = role.options().command();
        String line = ShellLine.of(command).orElse("");
        StringJoiner keys = new StringJoiner(", ", "roles.\"" + role.name() + "\" { ", " }");
        keys.add("kind = " + role.kind().name().toLowerCase(Locale.ROOT));
        keys.add("command = " + ConfText.list(command.stream()
                .map(word -> Secrets.isSecret("", word) ? word.replace(line, "ITS COMMAND") : word).toList()));
        if (line.startsWith("java ")) {
            keys.add("memory = " + role.memoryMib() + " MiB");
        }
        if (role.kind() == RoleKind.WORKER && role.instances() == 0) {
            keys.add("instances = 0");
        }
        if (role.options().hasOwnImage()) {
            keys.add("entrypoint = []");
        }
        new TreeMap<>(role.settings())
                .forEach((name, value) -> keys.add("settings." + name + " = " + ConfigUtil.quoteString(value)));
        return keys.toString();
    }
}
