package io.lazuli.host.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.testsupport.TestSeed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarCheckTest {

    private static final String OWN = "WEB-INF/classes/shop/Orders.class";
    private static final String OLD_WEB_XML = "<web-app xmlns=\"http://java.sun.com/xml/ns/javaee\"/>";
    private static final String JAVAX = classOf(8, "javax/servlet/Filter");
    private static final String JAKARTA = classOf(17, "jakarta/servlet/Filter");

    @TempDir
    Path scratch;

    @Test
    void ownClassesDecideBeforeLibrariesAndDescriptors() throws IOException {
        assertEquals(ServletApi.JAKARTA,
                apiOf(OWN, JAKARTA, "WEB-INF/web.xml", OLD_WEB_XML, "WEB-INF/lib/a.jar", zip("A.class", JAVAX)));
        assertEquals(ServletApi.JAVAX, apiOf(OWN, JAVAX, "WEB-INF/lib/a.jar", zip("A.class", JAKARTA)));
    }

    @Test
    void aFrameworkDecidesBeforeLibrariesWithUnusedAdapters() throws IOException {
        assertEquals(ServletApi.JAKARTA, apiOf(OWN, classOf(17, ""),
                "WEB-INF/lib/templates.jar", zip("A.class", JAVAX, "B.class", JAVAX, "C.class", JAKARTA),
                "WEB-INF/lib/web.jar", zip("META-INF/services/jakarta.servlet.ServletContainerInitializer", "Start")));
        assertEquals(ServletApi.JAVAX, apiOf("WEB-INF/lib/web.jar", zip("A.class", JAVAX),
                "WEB-INF/lib/api.jar", zip("jakarta/servlet/A.class", JAKARTA, "jakarta/servlet/B.class", JAKARTA)));
    }

    @Test
    void logbackIsNoFramework() throws IOException {
        assertEquals(ServletApi.JAVAX, apiOf("WEB-INF/lib/struts.jar", zip("A.class", JAVAX, "B.class", JAVAX),
                "WEB-INF/lib/logback.jar", zip("C.class", JAKARTA,
                        "META-INF/services/jakarta.servlet.ServletContainerInitializer", "ch.qos.logback.classic.Start")));
    }

    @Test
    void theWarsOfAPackageShareTheLimitOfWhatIsRead() throws IOException {
        try (ZipFile zip = new ZipFile(file("a.war", zip("a", "x".repeat(4_096))).toFile())) {
            WarEntries war = new WarEntries(zip, "a.war", 1 << 20);
            war.readOwn((name, bytes) -> { });
            assertFalse(war.wasWhole());
        }
    }

    @Test
    void withoutClassesThePagesAndTheDescriptorDecide() throws IOException {
        assertEquals(ServletApi.JAVAX, apiOf("WEB-INF/web.xml", OLD_WEB_XML));
        assertEquals(ServletApi.JAKARTA, apiOf("WEB-INF/web.xml", OLD_WEB_XML, "a.jsp", "uri=\"jakarta.tags.core\""));
        assertEquals(ServletApi.JAKARTA, apiOf("index.jsp", ""));
    }

    @Test
    void aWarThatNeedsAFullServerIsToldWhatItLacks() {
        assertEquals("the WAR of role 'web' needs a full Jakarta EE server: it uses EJB (shop.Orders), JAX-RS (shop.Orders) and"
                        + " brings no implementation; add one to WEB-INF/lib, or run such a server as a program",
                refusal(".", OWN, classOf(8, "<init> Ljavax/ejb/Stateless; Ljavax/ws/rs/Path;")));
        assertTrue(refusal("a.ear", "a.ear", zip("META-INF/application.xml", "", "a.war", "")).contains("is an EAR"));
    }

    @Test
    void whatIsBroughtOrOnlyCalledIsNotRefused() throws Exception {
        WarCheck.check("web", ".", file(OWN, classOf(17, "<init> Ljakarta/jws/WebService;"),
                "WEB-INF/lib/cxf.jar", zip("org/apache/cxf/Bus.class", "")), 1);
        WarCheck.check("web", ".", file(OWN, classOf(17, "Ljakarta/ws/rs/Path;")), 1);
    }

    @Test
    void aWarInAPackageIsAFileOrAFolderThatExists() {
        String future = classOf(Runtime.version().feature() + 1, "");
        assertTrue(refusal("out/a.war", "out/a.war", zip(OWN, future)).contains("is compiled for Java"));
        assertTrue(refusal("out", "out/" + OWN, future).contains("(shop.Orders)"));
        assertEquals("the WAR 'a.war' of role 'web' is not in the package", refusal("a.war", "b.war", ""));
        assertEquals("the WAR 'a.war' of role 'web' is empty or no zip archive", refusal("a.war", "a.war", "text"));
    }

    @Test
    void aDamagedLibraryIsLeftToTheContainer() throws IOException {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 50; round++) {
            char[] jar = zip("A.class", JAKARTA).toCharArray();
            jar[random.nextInt(jar.length)] = (char) random.nextInt(256);
            assertEquals(ServletApi.JAVAX,
                    apiOf("a.jsp", "javax.servlet.Filter", "WEB-INF/lib/a.jar", new String(jar, 0, random.nextInt(jar.length))));
        }
    }

    private static String classOf(int java, String constants) {
        return "\u00ca\u00fe\u00ba\u00be\0\0\0" + (char) (44 + java) + constants;
    }

    private ServletApi apiOf(String... namesAndContents) throws IOException {
        try (ZipFile zip = new ZipFile(file(namesAndContents).toFile())) {
            return ServletApi.of(new WarEntries(zip, "."));
        }
    }

    private String refusal(String path, String... namesAndContents) {
        return assertThrows(InvalidPackageException.class, () -> WarCheck.check("web", path, file(namesAndContents), 1))
                .getMessage();
    }

    private Path file(String... namesAndContents) throws IOException {
        return Files.writeString(Files.createTempFile(scratch, "", ".zip"), zip(namesAndContents), StandardCharsets.ISO_8859_1);
    }

    /** Each character is one byte. */
    private static String zip(String... namesAndContents) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < namesAndContents.length; i += 2) {
                zip.putNextEntry(new ZipEntry(namesAndContents[i]));
                zip.write(namesAndContents[i + 1].getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }
}
