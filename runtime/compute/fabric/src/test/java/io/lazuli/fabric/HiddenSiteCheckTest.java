package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.host.site.PackageRoleFiles;
import io.lazuli.packing.Packed;
import io.lazuli.packing.Packer;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.packing.ZipSource;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HiddenSiteCheckTest {

    private static final String JOB = "roles.nightly { kind = job, command = [echo, done] }\n";
    private static final String PROCFILE = "web: serve \"$(pwd)\" $PORT\nrelease: migrate\nmail: java -jar mail.jar\n";
    private static final String PACKAGE_JSON = "{\"name\": \"shop\", \"scripts\": {\"start\": \"serve\"}}";

    @TempDir
    Path root;

    private record Stored(PackageManifest manifest, Set<String> files) {

        List<RoleSpec> roles() {
            return RoleValues.roles(manifest, Overrides.NONE);
        }
    }

    @Test
    void theLinesOfTheRefusalKeepAllRolesAsTheyWere() throws Exception {
        for (Map.Entry<String, String> file : Map.of("Procfile", PROCFILE, "package.json", PACKAGE_JSON).entrySet()) {
            Stored current = folder(file.getKey(), file.getValue());
            String refusal = refusal(current, folder(file.getKey(), file.getValue(), "service.conf", JOB)).orElseThrow();
            assertTrue(refusal.contains("replaces the " + file.getKey() + " and") && refusal.contains("scale shop web=0"),
                    refusal);

            Stored mended = folder(file.getKey(), file.getValue(), "service.conf", JOB + confIn(refusal));
            assertEquals(Optional.empty(), refusal(current, mended));
            assertEquals(current.roles(), mended.roles().stream().filter(role -> !role.name().equals("nightly")).toList());
            assertEquals(Optional.empty(), refusal(mended, folder(file.getKey(), file.getValue(), "service.conf", JOB)));
        }
    }

    @Test
    void aSiteCanBeRemovedOnPurpose() throws Exception {
        Stored current = folder("Procfile", PROCFILE, "package.json", PACKAGE_JSON);
        assertEquals(Optional.empty(), refusal(current, folder("Procfile", "mail: send")));
        assertEquals(Optional.empty(), refusal(current, folder("package.json", PACKAGE_JSON, "service.conf", JOB)));
        assertFalse(HiddenSiteCheck.applies(new VersionSpec("a", current.roles(), Overrides.ofCounts(Map.of("web", 0))),
                folder("Procfile", PROCFILE, "service.conf", JOB).roles()));
    }

    @Test
    void aServiceConfThatIsNotNewMayDropItsWebRole() throws Exception {
        String likeProcfile = "roles.web { kind = web, command = [sh, -c, \"trap exit TERM; serve\"] }";
        assertEquals(Optional.empty(), refusal(
                folder("Procfile", PROCFILE, "service.conf", likeProcfile), folder("Procfile", PROCFILE, "service.conf", JOB)));
    }

    @Test
    void theRefusalHasNoPasswordOfTheProcfile() throws Exception {
        String line = "web: serve postgres://shop:hunter2@db/shop";
        assertFalse(refusal(folder("Procfile", line), folder("Procfile", line, "service.conf", JOB)).orElseThrow()
                .contains("hunter2"));
    }

    @Test
    void builtImagesAreJudgedByTheirRoles() throws Exception {
        String web = "roles.web { kind = web, port = 8080, command = [sh, -c, \"trap exit TERM; serve\", heroku-line] }\n";
        for (String reference : List.of(ImageOptions.BUILT_IN + "node:22", ImageLock.builtReference(ImageLock.OF_FOLDER))) {
            Stored current = image(web, "web", reference);
            String refusal = refusal(current, image(JOB, "nightly", reference)).orElseThrow();
            assertEquals(current.roles().getFirst().options().command(), image(confIn(refusal) + "\nroles.web.port = 8080", "web",
                    reference).roles().getFirst().options().command());
            assertEquals(Optional.empty(), refusal(current, image(JOB, "nightly", "docker.io/library/alpine:3")));
        }
    }

    private static String confIn(String refusal) {
        return refusal.lines().filter(line -> line.startsWith("  ")).collect(Collectors.joining("\n"));
    }

    private static Optional<String> refusal(Stored current, Stored next) {
        try {
            if (HiddenSiteCheck.applies(new VersionSpec("a", current.roles(), Overrides.NONE), next.roles())) {
                HiddenSiteCheck.check("shop", current.manifest().roles(), current.files(), next.roles(), next.files());
            }
            return Optional.empty();
        } catch (FabricException e) {
            return Optional.of(e.getMessage());
        }
    }

    private Stored folder(String... namesAndTexts) throws Exception {
        Path app = Files.createTempDirectory(root, "app");
        for (int at = 0; at < namesAndTexts.length; at += 2) {
            Files.writeString(app.resolve(namesAndTexts[at]), namesAndTexts[at + 1]);
        }
        try (Packed packed = Packer.pack(app, root, ProcfileRules.HEROKU)) {
            return new Stored(RolePackage.read(packed.file()), PackageRoleFiles.of(new ZipSource.Local(packed.file())));
        }
    }

    private static Stored image(String conf, String role, String reference) throws Exception {
        String digest = "sha256:" + "a".repeat(64);
        ImageLock lock =
                new ImageLock(Map.of(reference, new ImageLock.Entry(digest, Map.of("amd64", digest), List.of(), List.of())));
        String text = lock.addedTo(conf + "\nroles." + role + ".image = \"" + reference + "\"\n");
        return new Stored(new PackageDescription(text, Optional.empty(), false).manifest(), Set.of("service.conf"));
    }
}
