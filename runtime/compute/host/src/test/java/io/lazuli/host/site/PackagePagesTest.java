package io.lazuli.host.site;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.packages.RolePackage;
import io.lazuli.packing.ApplicationLayer;
import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.Packed;
import io.lazuli.packing.Packer;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.PageKeys;
import io.lazuli.packing.SourceFolder;
import io.lazuli.packing.ZipSource;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.packages.PageContent;
import io.lazuli.spec.role.PageFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackagePagesTest {

    private static final String CONF = "roles.web { kind = web, command = [sh], error-page = pages/oops.html }";

    @TempDir
    Path folder;
    @TempDir
    Path scratch;

    @Test
    void aPageKeepsItsEncodingAndIsFoundInTheSiteFirstAndThroughLinks() throws Exception {
        write("service.conf", "roles.web { kind = web, site = public }");
        write("error.html", "source");
        write("busy.json", "{}");
        byte[] latin = "<meta charset=iso-8859-1>Störung".getBytes(StandardCharsets.ISO_8859_1);
        Files.write(write("dist/error.html", ""), latin);
        Files.createSymbolicLink(folder.resolve("public"), Path.of("dist"));
        Files.createSymbolicLink(folder.resolve("dist/up.html"), Path.of("../error.html"));
        Packed site = Packer.pack(folder, scratch);
        assertArrayEquals(latin, read(site, "public", "error.html").bytes());
        assertEquals("text/html", read(site, "public", "error.html").contentType());
        assertEquals("text/html; charset=utf-8", read(site, "public", "up.html").contentType());
        assertEquals("application/json", read(site, "public", "busy.json").contentType());
        assertThrows(PackingException.class, () -> read(site, "", "dist"));
    }

    @Test
    void aPackageWhosePageIsMissingOrTooLargeIsRefused() throws Exception {
        write("service.conf", CONF);
        assertTrue(refusal().contains("'pages/oops.html' is no file"));
        write("pages/oops.html", "x".repeat(PageKeys.MAX_PAGE_BYTES + 1));
        assertTrue(refusal().contains("256 KiB"));
    }

    @Test
    void pagesStayInThePackageWhenTheOtherFilesGoIntoAnImage() throws Exception {
        write("service.conf", CONF);
        Path jar = scratch.resolve("boot.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String path : List.of("pages/oops.html", "maintenance.html", "other.html")) {
                zip.putNextEntry(new ZipEntry("BOOT-INF/classes/" + path));
                Files.copy(write(path, "page"), zip);
            }
        }
        Packed ofJar = new Packed(jar, false, false, Optional.empty(), List.of(), false);
        try (SourceFolder source = SourceFolder.of(folder, Map.of())) {
            for (Packed packed : List.of(PackageDraft.of(source.pages(CONF)).pack(CONF, scratch),
                    new ApplicationLayer(Packer.pack(folder, scratch), 0, 0).pack(CONF, false, scratch),
                    new ApplicationLayer(ofJar, 0, 0).pack(CONF, false, scratch))) {
                assertEquals(4, read(packed, "", "pages/oops.html").bytes().length);
                assertEquals(4, read(packed, "", "maintenance.html").bytes().length);
                assertThrows(PackingException.class, () -> read(packed, "", "other.html"));
            }
        }
    }

    private String refusal() {
        return assertThrows(InvalidPackageException.class, () -> RolePackage.read(Packer.pack(folder, scratch).file()))
                .getMessage();
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        return Files.writeString(folder.resolve(path), text);
    }

    private static PageContent read(Packed packed, String first, String path) throws IOException, PackingException {
        return PackagePages.read(new ZipSource.Local(packed.file()), new PageFile("", first, path));
    }
}
