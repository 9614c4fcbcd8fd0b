package io.lazuli.systemtest.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.client.BlobPaths;
import io.lazuli.testing.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Stream;

/** A site's library as one person's drive. */
final class TestDrive {

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String library;
    private final String login;

    /** Waits until the person's rights have reached the drive. */
    TestDrive(Office office, String site, Visitor person) {
        String container = OfficeTests.containerOf(site);
        library = office.cloud().webDavEndpoint(office.cloud().nodeIds().getLast()) + "/" + office.account() + "/" + container;
        String password = office.cloud().command("device", "add", container, "--user", person.login(), "--json").json()
                .path("password").asText();
        login = "Basic " + Base64.getEncoder().encodeToString((person.login() + ":" + password).getBytes(StandardCharsets.UTF_8));
        Await.until(person.login() + " may use the drive", () -> send("PROPFIND", "", "", "Depth", "0").statusCode() == 207);
    }

    void put(String path, String content) {
        require("PUT", path, content);
    }

    /** It replaces the destination. */
    void move(String from, String to) {
        require("MOVE", from, "", "Destination", address(to));
    }

    void delete(String path) {
        require("DELETE", path, "");
    }

    void lock(String path) {
        require("LOCK", path,
                "<lockinfo xmlns='DAV:'><lockscope><exclusive/></lockscope><locktype><write/></locktype></lockinfo>");
    }

    private void require(String method, String path, String body, String... headers) {
        HttpResponse<String> answer = send(method, path, body, headers);
        assertEquals(2, answer.statusCode() / 100, () -> method + " " + path + ": " + answer.statusCode() + " " + answer.body());
    }

    private HttpResponse<String> send(String method, String path, String body, String... headers) {
        return HTTP.sendAsync(HttpRequest.newBuilder(URI.create(address(path)))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .headers(Stream.concat(Stream.of("Authorization", login), Stream.of(headers)).toArray(String[]::new)).build(),
                HttpResponse.BodyHandlers.ofString()).join();
    }

    private String address(String path) {
        return library + "/" + (path.isEmpty() ? "" : BlobPaths.encode(path));
    }
}
