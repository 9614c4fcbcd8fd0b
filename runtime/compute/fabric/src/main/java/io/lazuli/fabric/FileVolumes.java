package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.packages.PathKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the new volumes whose paths name files. Such a volume would put an empty directory in the file's place. Pure. */
final class FileVolumes {

    private static final Pattern FILE_NAME =
            Pattern.compile("(?is).*[^/]\\.(sqlite3?|db3|s3db|json|ya?ml|toml|ini|xml|csv|txt|properties)");
    /** SQLite's files end so, but also the directories of LevelDB and Neo4j. */
    private static final Pattern LIKELY_FILE_NAME = Pattern.compile("(?is).*[^/]\\.db");

    private FileVolumes() {}

    /** A volume that the role lacks so far, or has at another path. */
    record Added(RoleSpec role, VolumeMount mount) {

        /** Whether the files of the package are unpacked around it. */
        boolean isAmongPackageFiles() {
            return mount.isInPackage() && ProgramCommand.needsFiles(role.options());
        }

        void requireNoFile(PathKind inPackage) {
            if (inPackage == PathKind.FILE) {
                throw refusal("where the package has a file");
            }
        }

        /** @param evidence says why the path counts as a file */
        FabricException refusal(String evidence) {
            return new FabricException(FabricErrorCode.INVALID_PACKAGE, subject() + evidence + ". " + remedy());
        }

        private String subject() {
            return "volume '" + mount.name() + "' of role '" + role.name() + "' is at " + mount.path() + ", ";
        }

        private String remedy() {
            int slash = mount.path().lastIndexOf('/');
            String parent = mount.path().substring(0, Math.max(0, slash));
            String own = (role.options().hasOwnImage() ? "/" : "") + "data";
            return "A volume is a directory, so " + (parent.matches("|~|/app|/tmp|/etc") ? ""
                    : "name the one above with " + VolumeKeys.flag(role.name(), mount.name(), parent) + ", or ")
                    + "let the program keep the file in a directory such as " + own + ", and use --volume " + own;
        }
    }

    /** Volumes that are in use are never refused. */
    static List<Added> added(List<RoleSpec> current, List<RoleSpec> target) {
        return target.stream().flatMap(role -> role.ownVolumes().stream()
                .filter(mount -> VolumeAdmission.mount(current, role.name(), mount.name())
                        .filter(old -> old.path().equals(mount.path())).isEmpty())
                .map(mount -> new Added(role, mount))).toList();
    }

    /**
     * Gives the warnings for one volume. Its name counts too, because a program may have yet to create its file.
     *
     * @param inPackage what the package has at its path
     * @param given what the request sets
     * @param declared the {@code VOLUME} paths of its role's image
     * @param stored the records of the deployment's volumes
     * @throws FabricException if it names a file
     */
    static List<String> check(Added volume, PathKind inPackage, Overrides given, List<String> declared, List<Volume> stored) {
        String role = volume.role().name();
        String path = volume.mount().path();
        volume.requireNoFile(inPackage);
        if (inPackage == PathKind.DIRECTORY || declared.contains(path)
                || VolumeKeys.givenPath(given, role, volume.mount().name()).orElse("").endsWith("/")
                || stored.stream().anyMatch(one -> !one.isDeleted() && one.mount().path().equals(path))) {
            return List.of();
        }
        String advice = volume.remedy() + ". If it is a directory, end it with a slash: "
                + VolumeKeys.flag(role, volume.mount().name(), path + "/");
        if (FILE_NAME.matcher(path).matches()) {
            throw new FabricException(
                    FabricErrorCode.INVALID_PACKAGE, volume.subject() + "which is the name of a file. " + advice);
        }
        return LIKELY_FILE_NAME.matcher(path).matches()
                ? List.of(volume.subject() + "which may be the name of a file. " + advice) : List.of();
    }
}
