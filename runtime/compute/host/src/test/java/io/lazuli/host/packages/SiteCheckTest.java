package io.lazuli.host.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.site.SiteZip;
import io.lazuli.host.site.StaticSite;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.ServiceConf;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteCheckTest {

    @TempDir
    Path directory;

    private PackageManifest read(String keys) throws Exception {
        return RolePackage.read(new SiteZip().file(ServiceConf.PATH, "roles.web { kind = web, " + keys + " }")
                .file("dist/index.html", "").write(directory.resolve("site.zip")), directory);
    }

    @Test
    void aSiteIsRefusedUnlessItsFolderAndFallbackExist() throws Exception {
        assertEquals(StaticSite.class.getName(), read("site = dist, fallback = index.html").roles().getFirst().roleClass());
        assertTrue(assertThrows(InvalidPackageException.class, () -> read("site = build"))
                .getMessage().contains("no folder 'build'"));
        assertTrue(assertThrows(InvalidPackageException.class, () -> read("site = dist, fallback = dist/index.html"))
                .getMessage().contains("no file 'dist/index.html'"));
    }

    @Test
    void aPathThatNoFileSystemTakesIsRefused() throws Exception {
        Path zip = new SiteZip().file(ServiceConf.PATH, "roles.web { kind = web, site = a }").file("a/".repeat(2_048) + "b", "")
                .write(directory.resolve("deep.zip"));
        assertTrue(assertThrows(InvalidPackageException.class, () -> RolePackage.read(zip, directory))
                .getMessage().contains("paths of 4096 bytes"));
    }
}
