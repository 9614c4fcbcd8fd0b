package io.lazuli.host.packages;

import io.lazuli.host.WebOptions;
import io.lazuli.host.packages.InvalidPackageException.Code;
import io.lazuli.host.site.SiteFiles;
import java.io.IOException;
import java.nio.file.Path;

/** Checks that a package has what the keys of a static site name. */
public final class SiteCheck {

    private SiteCheck() {}

    /** Does nothing for a role that is no site. Blocks. */
    public static void check(RoleManifest role, Path jar) throws IOException, InvalidPackageException {
        WebOptions web = role.options().web();
        if (!web.servesSite()) {
            return;
        }
        SiteFiles files = new SiteFiles(jar, web.site());
        if (!files.exist()) {
            throw new InvalidPackageException(Code.INVALID_SERVICE_CONF, "the package has no folder '" + web.site()
                    + "', which 'site' of role '" + role.name() + "' names; build the site before you deploy it");
        }
        if (!web.fallback().isEmpty() && !files.hasFile(web.fallback())) {
            throw new InvalidPackageException(Code.INVALID_SERVICE_CONF, "the site of role '" + role.name()
                    + "' has no file '" + web.fallback() + "', which 'fallback' names; the path begins in the site's folder");
        }
    }
}
