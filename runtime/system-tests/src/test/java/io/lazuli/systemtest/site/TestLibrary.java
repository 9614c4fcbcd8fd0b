package io.lazuli.systemtest.site;

import static io.lazuli.systemtest.site.Visitor.encoded;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.ListBlobsOptions;
import io.lazuli.testing.Await;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;

/** The library of one site: as Ada uses it, and as a container that other programs write. */
final class TestLibrary {

    private static final String NAME = "class=\"name\"[^>]*>([^<]*)<";

    private final Office office;
    private final String site;
    private BlobContainerClient container;

    TestLibrary(Office office, String site) {
        this.office = office;
        this.site = site;
    }

    /** The address of a route below the library, for a folder. */
    String at(String route, String folder) {
        return site + "/documents" + route + "?folder=" + encoded(folder);
    }

    /** @param name may begin with folders */
    Visitor.Answer send(Visitor person, String name, byte[] content, String key) {
        return person.send("PUT", at("/upload", "") + "&name=" + encoded(name) + "&modified=1700000000123", content,
                "Idempotency-Key", key);
    }

    /** Returns the document's page. */
    String upload(String name, byte[] content) {
        return send(office.ada(), name, content, UUID.randomUUID().toString()).succeeded().json().path("location").asText();
    }

    String upload(String name, String text) {
        return upload(name, text.getBytes(StandardCharsets.UTF_8));
    }

    /** The folders and documents on a page, as HTML. */
    List<String> namesOn(String page) {
        return office.ada().get(page).succeeded().all(NAME);
    }

    List<String> names(String folder) {
        return namesOn(at("", folder));
    }

    void awaitNames(String folder, String... names) {
        Await.until(() -> folder + " has " + List.of(names) + ", and not " + names(folder), Await.PATIENCE,
                () -> office.ada().get(at("", folder)).all(NAME).equals(List.of(names)));
    }

    /** The pages of the documents in a folder. */
    List<String> documents(String folder) {
        return office.ada().get(at("", folder)).succeeded().all("<th scope=\"row\"><a href=\"([^\"]*/\\d+)\"");
    }

    /** The ids of a document's former versions, the newest first. */
    List<String> versions(String document) {
        return office.ada().get(document).succeeded().all("download\\?version=([^\"]*)\"");
    }

    /** The site's activity since it was made, the newest first, such as "Ada added". */
    List<String> deeds() {
        return office.ada().get(site).all("(?s)(<b>[^<]*</b>\\s*<span>[^<]*)</span>").stream()
                .map(deed -> deed.replaceAll("<[^>]*>| Lovelace", "").replaceAll("\\s+", " "))
                .filter(deed -> !deed.matches(".* (made the site|made the rule|added the member)")).toList();
    }

    BlobClient blob(String path) {
        if (container == null) {
            container = new BlobServiceClientBuilder()
                    .connectionString(office.cloud().command("account", "connection-string", office.account()).text().strip())
                    .buildClient().getBlobContainerClient(OfficeTests.containerOf(site));
        }
        return container.getBlobClient(path);
    }

    /**
     * Waits until the catalog gets the changes of the new container, since no message tells of an earlier delete. The clerk's
     * first sweep may find one of these empty folders, but not both. They leave no trace.
     */
    void awaitFollowed() {
        List<String> probes = List.of("Probe 1", "Probe 2");
        for (String probe : probes) {
            put(probe + "/", "");
            Await.until(probe + " is listed", () -> names("").contains(probe));
        }
        probes.forEach(probe -> blob(probe + "/").delete());
        awaitNames("");
    }

    /** As the end of their 30 days does. */
    void deleteVersions(String path) {
        keptVersions(path).forEach(BlobClient::delete);
    }

    /** Of a blob that is deleted. */
    List<BlobClient> keptVersions(String path) {
        BlobClient blob = blob(path);
        ListBlobsOptions all = new ListBlobsOptions().setPrefix(path).setDetails(new BlobListDetails().setRetrieveVersions(true));
        return container.listBlobs(all, null).stream().map(version -> blob.getVersionClient(version.getVersionId())).toList();
    }

    /** Writes past the site. */
    void put(String path, String text) {
        blob(path).getBlockBlobClient().upload(BinaryData.fromString(text), true);
    }

    /** One page with a line of text above a red box. */
    static byte[] pdf(String text) {
        String drawing = "BT /F 24 Tf 60 760 Td (" + text + ") Tj ET 1 0 0 rg 60 300 475 420 re f";
        List<String> objects = List.of("<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
                "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>",
                "<</Length " + drawing.length() + ">>\nstream\n" + drawing + "\nendstream",
                "<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>");
        StringBuilder file = new StringBuilder("%PDF-1.4\n");
        StringBuilder index = new StringBuilder("xref\n0 6\n0000000000 65535 f \n");
        for (int number = 1; number <= objects.size(); number++) {
            index.append(String.format(Locale.ROOT, "%010d 00000 n \n", file.length()));
            file.append(number).append(" 0 obj\n").append(objects.get(number - 1)).append("\nendobj\n");
        }
        return (file.toString() + index + "trailer\n<</Size 6/Root 1 0 R>>\nstartxref\n" + file.length() + "\n%%EOF\n")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The least that a Word file has. */
    static byte[] docx(String text) throws IOException {
        return docxOf("<p><r><t>" + text + "</t></r></p>");
    }

    static byte[] docxOf(String bodyXml) throws IOException {
        String schemas = "http://schemas.openxmlformats.org/";
        Map<String, String> parts = Map.of("[Content_Types].xml", """
                <Types xmlns="%spackage/2006/content-types">
                <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
                <Default Extension="xml"
                    ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/>
                </Types>""".formatted(schemas), "_rels/.rels", """
                <Relationships xmlns="%1$spackage/2006/relationships">
                <Relationship Id="main" Type="%1$sofficeDocument/2006/relationships/officeDocument" Target="word/document.xml"/>
                </Relationships>""".formatted(schemas), "word/document.xml", """
                <document xmlns="%swordprocessingml/2006/main"><body>%s</body></document>
                """.formatted(schemas, bodyXml));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    static byte[] png(float hue) throws IOException {
        BufferedImage picture = new BufferedImage(960, 640, BufferedImage.TYPE_INT_RGB);
        for (int y = 0; y < picture.getHeight(); y++) {
            int[] row = new int[picture.getWidth()];
            Arrays.fill(row, Color.HSBtoRGB(hue + y / 4_000f, 0.5f, 0.85f));
            picture.setRGB(0, y, row.length, 1, row, 0, row.length);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageIO.write(picture, "png", bytes);
        return bytes.toByteArray();
    }
}
