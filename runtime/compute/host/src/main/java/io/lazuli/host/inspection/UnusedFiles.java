package io.lazuli.host.inspection;

import io.lazuli.packing.ZipSource;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a package that only {@code actor-system = own} puts to use. */
public record UnusedFiles(List<Settings> settings, List<Library> libraries) {

    private static final int MAX_WARNINGS = 10;
    private static final String KEY = "'actor-system = own'";
    private static final Pattern PEKKO_OR_SCALA = Pattern.compile("pekko|scala", Pattern.CASE_INSENSITIVE);

    /** An {@code application.conf} or its like, which is not empty. */
    record Settings(String file, boolean forPekko) {}

    /**
     * Classes below Pekko's or Scala's packages that role hosts lack.
     *
     * @param archive the library's path; empty for the package itself
     * @param inNode whether roles with isolation {@code node} have them
     */
    record Library(String archive, String javaPackage, boolean inNode) {}

    /** Whether a package with these roles can have any. One role with the key uses them. */
    public static boolean concern(List<RoleSpec> roles) {
        return roles.stream().anyMatch(UnusedFiles::hasClass)
                && roles.stream().noneMatch(role -> role.options().ownActorSystem());
    }

    /**
     * Reads the lists of entries, and the text of the settings. It blocks. Unpacking all libraries takes about 0.5 s for 100 MB,
     * so without an actor or entity role it takes only those that are named after Pekko or Scala.
     *
     * @param scratch gets the libraries; the caller deletes it
     */
    public static UnusedFiles read(ZipSource zip, List<RoleSpec> roles, Path scratch) throws IOException {
        UnusedFileScan scan = new UnusedFileScan();
        scan.read("", zip);
        boolean hasBehavior = roles.stream().anyMatch(StoredTypeChanges::hasBehavior);
        PackageLibraries.unpack(zip, scratch, library -> hasBehavior || PEKKO_OR_SCALA.matcher(library).find(),
                (library, file) -> scan.read(library, new ZipSource.Local(file)));
        return scan.result();
    }

    /** Takes the roles of a package that they {@link #concern}. Other roles than actors read settings of their own there. */
    public List<String> warnings(List<RoleSpec> roles) {
        List<RoleSpec> behaviors = roles.stream().filter(StoredTypeChanges::hasBehavior).toList();
        boolean hosted = roles.stream().anyMatch(role -> hasClass(role) && role.isolation() == Isolation.SERVICE);
        String remedy = remedy(behaviors);
        return Stream.concat(
                settings.stream().filter(one -> one.forPekko() || !behaviors.isEmpty()).map(one -> "no actor system of the cloud"
                        + " gets the settings in " + WarningText.name(one.file()) + "; only ConfigFactory.load() reads them."
                        + " To apply them, " + remedy),
                libraries.stream().filter(one -> hosted || !one.inNode()).map(one -> "the classes of "
                        + WarningText.name(one.javaPackage()) + " in "
                        + (one.archive().isEmpty() ? "the package" : WarningText.name(one.archive())) + " will not load, because"
                        + " roles get Pekko and Scala only from the cloud. If the code needs them, " + remedy))
                .limit(MAX_WARNINGS).toList();
    }

    private static String remedy(List<RoleSpec> behaviors) {
        if (behaviors.isEmpty()) {
            return "use a role of kind actor with " + KEY + ", or a program with its own JVM";
        }
        return "set " + KEY + " for the role" + (behaviors.size() == 1 ? " " : "s ")
                + WarningText.quoted(behaviors.stream().map(RoleSpec::name).toList()) + " in service.conf"
                + (behaviors.stream().anyMatch(role -> role.isolation() == Isolation.NODE) ? ", without 'isolation = node'" : "");
    }

    /** Programs, WARs and images have a JVM of their own, and a site has no code. */
    private static boolean hasClass(RoleSpec role) {
        return role.isolation() != Isolation.PROCESS && !role.options().web().servesSite();
    }
}
