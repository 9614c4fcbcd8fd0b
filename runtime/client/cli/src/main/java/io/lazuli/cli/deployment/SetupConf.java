package io.lazuli.cli.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.packing.ServiceConfText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * What a package asks of the cloud beside its roles.
 *
 * @param grants the roles for the identity of the deployment
 */
record SetupConf(List<String> grants, boolean ownersGroup) {

    static final String PATH = "META-INF/lazuli/setup.conf";

    private static final int MAX_BYTES = 2_048;
    private static final String GRANTS = "grants";
    private static final String OWNERS_GROUP = "owners-group";
    private static final String DATA_GRANTER = "data-granter";
    private static final String DIRECTORY_READER = "directory-reader";

    static Optional<SetupConf> of(Path packageFile) {
        try (ZipFile zip = new ZipFile(packageFile.toFile())) {
            Optional<ZipEntry> entry = Stream.of("", "BOOT-INF/classes/", "WEB-INF/classes/")
                    .map(folder -> zip.getEntry(folder + PATH)).filter(Objects::nonNull).findFirst();
            if (entry.isEmpty()) {
                return Optional.empty();
            }
            try (InputStream in = zip.getInputStream(entry.get())) {
                byte[] bytes = in.readNBytes(MAX_BYTES + 1);
                if (bytes.length > MAX_BYTES) {
                    throw invalid("it may have at most " + MAX_BYTES + " bytes");
                }
                return Optional.of(parse(new String(bytes, StandardCharsets.UTF_8)));
            }
        } catch (ZipException e) {
            // The cloud tells what is wrong with such a package.
            return Optional.empty();
        } catch (IOException e) {
            throw new CliException("cannot read " + packageFile + ": " + e.getMessage());
        }
    }

    /** The text comes from a stranger, and must not make this program read files, addresses or variables. */
    static SetupConf parse(String text) {
        String code = text.replaceAll("(?m)^[ \t]*(#|//).*", "");
        if (code.contains("include") || code.contains("${")) {
            throw invalid("it may have neither includes nor substitutions");
        }
        try {
            Config conf = ServiceConfText.parse(code, PATH).toConfig();
            for (String key : conf.root().keySet()) {
                if (!key.equals(GRANTS) && !key.equals(OWNERS_GROUP)) {
                    throw invalid("its keys are " + GRANTS + " and " + OWNERS_GROUP + ", not '" + key + "'");
                }
            }
            List<String> grants = conf.hasPath(GRANTS) ? conf.getStringList(GRANTS).stream().distinct().toList() : List.of();
            for (String role : grants) {
                if (!role.equals(DATA_GRANTER) && !role.equals(DIRECTORY_READER)) {
                    throw invalid("a package can ask for " + DATA_GRANTER + " and " + DIRECTORY_READER + ", not '" + role + "'");
                }
            }
            return new SetupConf(grants, conf.hasPath(OWNERS_GROUP) && conf.getBoolean(OWNERS_GROUP));
        } catch (ConfigException e) {
            throw new CliException(e.getMessage());
        }
    }

    List<AccessApi.NewGrant> grantsOf(String deployment, String project) {
        return grants.stream().map(role -> new AccessApi.NewGrant("deployment/" + deployment, role,
                role.equals(DATA_GRANTER) ? "project/" + project : Resource.CLOUD.toString())).toList();
    }

    /** What a person agrees to with such a grant. */
    static String meaning(AccessApi.NewGrant grant) {
        return "the role " + grant.role() + (grant.role().equals(DATA_GRANTER)
                ? ", to give anybody rights on the containers of " + grant.scope()
                : ", to see the names, mail addresses and groups of all users");
    }

    private static CliException invalid(String reason) {
        return new CliException(PATH + ": " + reason);
    }
}
