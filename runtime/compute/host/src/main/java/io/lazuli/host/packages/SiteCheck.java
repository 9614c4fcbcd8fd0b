package io.lazuli.host.packages;

import io.lazuli.host.site.SiteFiles;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.WebOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipException;

/** Checks that a package has what the keys of a static site name. */
public final class SiteCheck {

    private SiteCheck() {}

    /** Does nothing for a role that is no site. Blocks. */
    public static void check(RoleManifest role, Path jar) throws IOException, InvalidPackageException {
        WebOptions web = role.options().web();
        if (!web.servesSite()) {
            return;
        }
        Optional<String> problem;
        try {
            problem = new SiteFiles(jar, web).problem();
        } catch (ZipException e) {
            problem = Optional.of(e.getMessage());
        }
        if (problem.isPresent()) {
            throw new InvalidPackageException(Code.INVALID_SERVICE_CONF, "role '" + role.name() + "': " + problem.get());
        }
    }
}
