package io.lazuli.systemtest.site;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** What the tests of imports share. */
abstract class ImportingTests extends OfficeTests {
    /** @param target the path of a list, or that of a site for a new list */
    static Visitor.Answer send(Visitor person, String target, String fileName, byte[] content) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(("--part\r\nContent-Disposition: form-data; name=\"file\"; filename=\"" + fileName + "\"\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8));
        body.writeBytes(content);
        body.writeBytes("\r\n--part--\r\n".getBytes(StandardCharsets.UTF_8));
        return person.send("POST", target.contains("/lists/") ? target.replace("/lists/", "/imports?list=") : target + "/imports",
                body.toByteArray(), "Content-Type", "multipart/form-data; boundary=part",
                "Idempotency-Key", UUID.randomUUID().toString());
    }

    /** Returns the path of the preview. */
    String upload(String target, String fileName, byte[] content) {
        return send(ada, target, fileName, content).succeeded().json().path("location").asText();
    }

    String upload(String target, String text) {
        return upload(target, "Data.csv", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Carries out an import, and returns its report. */
    String run(String preview, String... options) {
        return ada.get(ada.submit(preview, options)).all("id=\"report\">([^<]*)").getFirst();
    }

    /** The lines of a view as CSV, without the byte order mark. */
    List<String> exported(String view) {
        return List.of(ada.read((view.contains("?") ? view.replace("?", "/export?") + "&" : view + "/export?") + "format=CSV")
                .substring(1).split("\r\n"));
    }

    String listNamed(String site, String name) {
        return ada.get(site).all("href=\"([^\"]*/lists/\\d+)\"[^>]*><svg[^>]*><use[^>]*></svg><span>" + name + "<").getFirst();
    }
}
