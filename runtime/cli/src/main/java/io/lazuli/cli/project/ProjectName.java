package io.lazuli.cli.project;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.lang.model.SourceVersion;

/** Makes names for a deployment, its queues and its Java package from the name of a directory. */
public final class ProjectName {
    /** Queues and host names have 63 characters at most, and get additions such as "-in-poison" and "staging-". */
    private static final int MAX_CHARS = 40;

    private ProjectName() {}

    /** "My Café" gives "my-cafe". */
    static String of(String directoryName) {
        String name = Normalizer.normalize(directoryName, Normalizer.Form.NFD).replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        if (name.isEmpty() || name.length() > MAX_CHARS) {
            throw new CliException(
                    "'" + directoryName + "' cannot name a project; use 1 to " + MAX_CHARS + " of a-z, 0-9 and hyphens");
        }
        return name;
    }

    static String of(Path directory) {
        return of(Objects.toString(directory.toAbsolutePath().normalize().getFileName(), ""));
    }

    static String javaPackage(String name) {
        String word = name.replace("-", "");
        return "example." + (SourceVersion.isName(word) ? word : "_" + word);
    }

    /** The name that the package gives itself, or else that of the project. */
    public static String ofDeployment(Path project, Path jar) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = zip.getEntry("META-INF/lazuli/service.conf");
            Config service = entry == null ? ConfigFactory.empty()
                    : ConfigFactory.parseString(TextEncoding.decode(zip.getInputStream(entry).readAllBytes()));
            return service.root().containsKey("name") ? service.resolve().getString("name") : of(project);
        } catch (IOException | ConfigException e) {
            throw new CliException("cannot read the service.conf of " + jar + ": " + e.getMessage());
        }
    }
}
