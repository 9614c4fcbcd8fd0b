package io.lazuli.cli.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lazuli.api.Name;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.packing.JavaArchive;
import io.lazuli.packing.PackingLimits;
import io.lazuli.packing.ServiceConfText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.lang.model.SourceVersion;

/** Makes names for a deployment, its queues and its Java package from the name of a directory. */
public final class ProjectName {
    /** Queues and host names have 63 characters at most, and get additions such as "-in-poison" and "staging-". */
    private static final int MAX_CHARS = 40;

    private ProjectName() {}

    /** "My Café" gives "my-cafe". */
    public static String of(String directoryName) {
        String name = plain(directoryName);
        if (name.isEmpty() || name.length() > MAX_CHARS) {
            throw new CliException(
                    "'" + directoryName + "' cannot name a project; use 1 to " + MAX_CHARS + " of a-z, 0-9 and hyphens");
        }
        return name;
    }

    private static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFD).replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }

    /** For the deployment of a folder or file of that name. A valid name stays as it is. */
    public static String ofDeployment(String fileName) {
        String name = fileName.matches(Name.DEPLOYMENT.pattern()) ? fileName : plain(fileName);
        if (!name.matches(Name.DEPLOYMENT.pattern())) {
            throw new CliException("'" + fileName + "' cannot name a deployment; give one with --name");
        }
        return name;
    }

    public static String of(Path directory) {
        return of(Objects.toString(directory.toAbsolutePath().normalize().getFileName(), ""));
    }

    public static String javaPackage(String name) {
        String word = name.replace("-", "");
        return "example." + (SourceVersion.isName(word) ? word : "_" + word);
    }

    /** The name that the package gives itself, or else that of the project. */
    public static String ofDeployment(Path project, Path jar) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = Stream.of(JavaArchive.SERVICE_CONF, JavaArchive.WAR_SERVICE_CONF).map(zip::getEntry)
                    .filter(Objects::nonNull).findFirst().orElse(null);
            return (entry == null ? Optional.<String>empty() : nameIn(zip.getInputStream(entry))).orElseGet(() -> of(project));
        } catch (IOException | ConfigException e) {
            throw new CliException("cannot read the service.conf of " + jar + ": " + e.getMessage());
        }
    }

    /** The name in the folder's service.conf, or else its own. */
    public static String ofDeployment(Path folder) {
        Optional<Path> conf = Stream.of(JavaArchive.SERVICE_CONF, "service.conf").map(folder::resolve)
                .filter(Files::isRegularFile).findFirst();
        try {
            return (conf.isEmpty() ? Optional.<String>empty() : nameIn(Files.newInputStream(conf.get())))
                    .orElseGet(() -> ofDeployment(Objects.toString(folder.getFileName(), "")));
        } catch (IOException | ConfigException e) {
            throw new CliException("cannot read " + conf.orElse(folder) + ": " + e.getMessage());
        }
    }

    private static Optional<String> nameIn(InputStream serviceConf) throws IOException {
        try (serviceConf) {
            byte[] bytes = serviceConf.readNBytes(PackingLimits.MAX_TEXT_BYTES + 1);
            if (bytes.length > PackingLimits.MAX_TEXT_BYTES) {
                throw new IOException("it has more than " + PackingLimits.MAX_TEXT_BYTES + " bytes");
            }
            Config service = ServiceConfText.parse(TextEncoding.decode(bytes), "service.conf").toConfig();
            return service.root().containsKey("name") ? Optional.of(service.getString("name")) : Optional.empty();
        }
    }
}
