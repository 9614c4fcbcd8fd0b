package io.lazuli.host.packages;

import com.sun.net.httpserver.HttpHandler;
import io.lazuli.host.site.PackagePages;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.packing.JavaArchive;
import io.lazuli.packing.NodeProject;
import io.lazuli.packing.PackedZip;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.packing.RoleFinder;
import io.lazuli.packing.Tree;
import io.lazuli.packing.ZipSource;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.role.ActorRole;
import io.lazuli.role.EntityRole;
import io.lazuli.role.QueueRole;
import io.lazuli.role.Role;
import io.lazuli.role.WorkerRole;
import io.lazuli.role.WorkflowRole;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.conf.MountedFiles;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.ProgramVariables;
import io.lazuli.spec.conf.ServiceConf;
import io.lazuli.spec.packages.PageContent;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.PageFile;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleSpec;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Reads and validates a role package: a jar with {@code META-INF/lazuli/service.conf}, the role classes (also offered to
 * the ServiceLoader under {@code META-INF/services/io.lazuli.role.Role}) and any libraries as {@code lib/*.jar}.
 * Programs need no classes, and an executable jar or a WAR needs no {@code service.conf}. The roles of a packed folder
 * are those that {@link RoleFinder} finds.
 *
 * <p>Validation loads the role classes in a class loader that is thrown away and does not initialise them, so no code of
 * the package runs. It blocks (files), and leaves nothing behind.
 */
public final class RolePackage {

    private RolePackage() {}

    /**
     * @throws InvalidPackageException with the first thing that is wrong
     * @throws IOException if this machine's files could not be read or written
     */
    public static PackageManifest read(Path jar) throws IOException, InvalidPackageException {
        return read(jar, Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** As {@link #read(Path)}; the libraries are unpacked below {@code temporaryDirectory} meanwhile. */
    public static PackageManifest read(Path jar, Path temporaryDirectory) throws IOException, InvalidPackageException {
        Path scratch = Files.createTempDirectory(temporaryDirectory, "lazuli-package-");
        try (PackageArchive archive = PackageArchive.open(jar)) {
            archive.check();
            PackageManifest manifest = manifest(archive);
            WarCheck.check(manifest.roles(), jar);
            for (RoleManifest role : manifest.roles()) {
                checkRole(role, archive, jar);
            }
            if (archive.readFolder().isPresent()) {
                NodeProject.checkModules(archive.readFolder().get(), manifest.roles().stream()
                        .filter(role -> !role.options().hasImage()).map(role -> role.options().command()).toList());
            }
            List<Path> libraries = archive.unpackLibraries(scratch);
            long directoryBytes = CentralDirectory.sizeBytes(jar);
            for (Path library : libraries) {
                long libraryBytes = CentralDirectory.sizeBytes(library);
                directoryBytes += libraryBytes;
                CentralDirectory.check(directoryBytes);
                ListingPool.charge(libraryBytes);
                checkIsJar(library);
            }
            checkClasses(manifest, offeredClasses(archive.text(ServiceConf.SERVICES_PATH)), new RoleJars(jar, libraries));
            return manifest;
        } catch (PackingException e) {
            throw refusal(e);
        } finally {
            DurableFiles.deleteTree(scratch);
        }
    }

    /** A message names the file that the user has written. */
    private static PackageManifest manifest(PackageArchive archive) throws IOException, InvalidPackageException, PackingException {
        PackageDescription description = describe(archive);
        try {
            return withDigests(description, archive).manifest();
        } catch (InvalidPackageException e) {
            Optional<Tree> folder = archive.readFolder();
            throw folder.isEmpty() ? e : new InvalidPackageException(
                    e.code(), e.getMessage().replace(ServiceConf.PATH, RoleFinder.find(folder.get()).origin()));
        }
    }

    private static PackageDescription withDigests(PackageDescription description, PackageArchive archive)
            throws IOException, InvalidPackageException, PackingException {
        return description.serviceConf().contains(ImageLock.KEY)
                ? MountedFiles.withDigests(description, description.manifest(), archive.readFolder()) : description;
    }

    private static void checkRole(RoleManifest role, PackageArchive archive, Path jar)
            throws IOException, InvalidPackageException, PackingException {
        SiteCheck.check(role, jar);
        for (PageFile page : GatewayPolicy.of(role.options(), "").pages()) {
            PackagePages.read(new ZipSource.Local(jar), page);
        }
        if (role.isolation() == Isolation.PROCESS) {
            if (!role.options().web().runsWar() && !role.options().hasImage()) {
                ProgramCheck.check(role, archive);
            }
            ProgramVariables.check(role, role.settings());
        }
    }

    /** Reads one of its pages for the gateway. It blocks. */
    public static PageContent page(ZipSource zip, PageFile file) throws IOException, InvalidPackageException {
        try {
            return PackagePages.read(zip, file);
        } catch (PackingException e) {
            throw refusal(e);
        }
    }

    public static InvalidPackageException refusal(PackingException cause) {
        return new InvalidPackageException(cause.isTooLarge() ? Code.TOO_LARGE : Code.NO_SERVICE_CONF, cause.getMessage());
    }

    /** Whether the package was made of a folder. */
    public static boolean isFolder(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return PackedZip.isPacked(zip);
        }
    }

    public static ProcfileRules rulesOf(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return PackedZip.rules(zip);
        }
    }

    /** Of a package that {@link #read} has accepted. Reads only the list of entries and a few of them. */
    public static PackageDescription describe(Path jar) throws IOException, InvalidPackageException {
        try (PackageArchive archive = PackageArchive.open(jar)) {
            return withDigests(describe(archive), archive);
        } catch (PackingException e) {
            throw refusal(e);
        }
    }

    private static PackageDescription describe(PackageArchive archive)
            throws IOException, InvalidPackageException, PackingException {
        Optional<Tree> folder = archive.readFolder();
        List<String> offered = offeredClasses(archive.text(ServiceConf.SERVICES_PATH));
        boolean executable = archive.mainClass().isPresent() && offered.isEmpty();
        boolean war = !executable && offered.isEmpty() && archive.isWar();
        return new PackageDescription(
                folder.isPresent() ? RoleFinder.find(folder.get(), archive.rules()).serviceConf()
                        : serviceConf(archive, executable),
                offered.size() == 1 ? Optional.of(offered.getFirst()) : Optional.empty(), executable, war);
    }

    /** The package's own, or what stands for it in an executable jar or a WAR. */
    private static String serviceConf(PackageArchive archive, boolean executable) throws IOException, InvalidPackageException {
        for (String path : List.of(ServiceConf.PATH, JavaArchive.BOOT_SERVICE_CONF)) {
            Optional<String> text = archive.text(path);
            if (text.isPresent()) {
                return text.get();
            }
        }
        if (executable) {
            return "roles." + RoleSpec.MAIN_ROLE + ".kind = web";
        }
        if (archive.isWar()) {
            return archive.text(JavaArchive.WAR_SERVICE_CONF).orElse(RoleFinder.WAR_ROLES);
        }
        String advice = archive.find(name -> ("/" + name).toLowerCase(Locale.ROOT).endsWith("/service.conf"))
                .map(misplaced -> "it has '" + misplaced + "', but the path must be exactly the former, from the archive's top")
                .orElse("add one, or deploy an executable jar (one with a Main-Class) that listens on $PORT");
        throw new InvalidPackageException(Code.NO_SERVICE_CONF,
                "the package has no " + ServiceConf.PATH + ", which defines its roles; " + advice
                        + "; 'lazuli deploy' and the console also take the archive of a folder");
    }

    private static void checkClasses(PackageManifest manifest, List<String> offered, RoleJars jars)
            throws IOException, InvalidPackageException {
        boolean anyOwnSystem = manifest.roles().stream().anyMatch(role -> role.options().ownActorSystem());
        try (InspectingClassLoader shared = new InspectingClassLoader(jars);
                InspectingClassLoader own = anyOwnSystem ? new InspectingClassLoader(jars, true) : null) {
            for (String name : offered) {
                load(anyOwnSystem ? own : shared, name, ServiceConf.SERVICES_PATH);
            }
            for (RoleManifest role : manifest.roles()) {
                ClassLoader loader = role.options().ownActorSystem() ? own : shared;
                if (role.isolation() != Isolation.PROCESS && !role.options().web().servesSite()) {
                    checkRoleClass(role, load(loader, role.roleClass(), "role '" + role.name() + "'"));
                }
            }
        }
    }

    private static Class<?> load(ClassLoader loader, String name, String namedBy) throws InvalidPackageException {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            throw new InvalidPackageException(Code.UNKNOWN_CLASS, "the package has no class " + name + ", which " + namedBy + " names");
        } catch (LinkageError e) {
            throw new InvalidPackageException(Code.UNUSABLE_CLASS, "class " + name + ", which " + namedBy + " names, cannot be loaded: " + e);
        }
    }

    private static void checkRoleClass(RoleManifest role, Class<?> type) throws InvalidPackageException {
        String who = "class " + type.getName() + " of role '" + role.name() + "'";
        Class<?> wanted = switch (role.kind()) {
            case WORKER, JOB -> WorkerRole.class;
            case QUEUE -> QueueRole.class;
            case ENTITY -> EntityRole.class;
            case WORKFLOW -> WorkflowRole.class;
            case ACTOR -> ActorRole.class;
            case WEB -> HttpHandler.class;
        };
        if (!wanted.isAssignableFrom(type)) {
            throw new InvalidPackageException(Code.WRONG_KIND, who + " does not implement " + wanted.getName() + ", which its kind '"
                    + role.kind().name().toLowerCase(Locale.ROOT) + "' asks for");
        }
        if (role.kind() == RoleKind.ENTITY) {
            RoleClassCheck.checkCommands(role, type);
        }
        if (role.kind() == RoleKind.WORKFLOW) {
            RoleClassCheck.checkTypes(role, type);
        }
        if (role.options().heartbeatTimeoutMillis() > 0 && !Role.class.isAssignableFrom(type)) {
            throw new InvalidPackageException(Code.WRONG_KIND, who + " has no context to give a 'heartbeat' to; implement WebRole");
        }
        try {
            boolean usable = Modifier.isPublic(type.getModifiers()) && !Modifier.isAbstract(type.getModifiers())
                    && Modifier.isPublic(type.getConstructor().getModifiers());
            if (!usable) {
                throw new InvalidPackageException(Code.UNUSABLE_CLASS, who + " must be public and not abstract");
            }
        } catch (NoSuchMethodException e) {
            throw new InvalidPackageException(Code.UNUSABLE_CLASS, who + " must have a public constructor without parameters");
        } catch (LinkageError e) {
            throw new InvalidPackageException(Code.UNUSABLE_CLASS, who + " cannot be loaded: " + e);
        }
    }

    /** The classes of a ServiceLoader file: one a line, {@code #} begins a comment. */
    private static List<String> offeredClasses(Optional<String> services) {
        return services.stream().flatMap(String::lines)
                .map(line -> line.contains("#") ? line.substring(0, line.indexOf('#')) : line)
                .map(String::strip).filter(line -> !line.isEmpty()).distinct().toList();
    }

    private static void checkIsJar(Path library) throws IOException, InvalidPackageException {
        try (ZipFile zip = new ZipFile(library.toFile())) {
            zip.size();
        } catch (ZipException e) {
            throw new InvalidPackageException(Code.NOT_A_JAR, "lib/" + library.getFileName() + " is not a jar file: " + e.getMessage());
        }
    }
}
