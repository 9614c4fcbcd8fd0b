package io.lazuli.systemtest.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * A device that speaks WebDAV.
 *
 * @param base an address that ends in a slash, to which paths are relative
 */
public record Dav(String base, String user, String password) {

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Makes a user with one role in one scope, and a password. */
    public static Dav ofNewUser(Cloud cloud, String user, String role, String scope) {
        cloud.command("user", "create", user);
        cloud.command("grant", "user/" + user, role, "--scope", scope);
        JsonNode device = cloud.command("device", "add", "laptop", "--user", user, "--json").json();
        return new Dav(cloud.webDavEndpoint("node-1") + "/", device.path("user").asText(), device.path("password").asText());
    }

    /** The same device at another address, which may be relative. */
    public Dav at(String address) {
        return new Dav(url(address), user, password);
    }

    String url(String path) {
        return path.startsWith("http:") ? path : path.startsWith("/") ? URI.create(base).resolve("/") + path.substring(1)
                : base + path;
    }

    String authorization() {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    /** @param headers names and values by turns */
    HttpRequest.Builder request(String method, String path, BodyPublisher body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url(path))).method(method, body).timeout(Await.PATIENCE);
        if (user != null) {
            request.header("Authorization", authorization());
        }
        return headers.length == 0 ? request : request.headers(headers);
    }

    static <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> handler) {
        return HTTP.sendAsync(request.build(), handler).join();
    }

    HttpResponse<String> send(String method, String path, String body, String... headers) {
        return send(request(method, path, BodyPublishers.ofString(body), headers), BodyHandlers.ofString());
    }

    HttpResponse<String> expect(int status, String method, String path, String body, String... headers) {
        HttpResponse<String> answer = send(method, path, body, headers);
        assertEquals(status, answer.statusCode(), () -> method + " " + path + ": " + answer.body());
        return answer;
    }

    /** Makes a folder or container, and returns the device in it. */
    public Dav inNew(String folder) {
        expect(201, "MKCOL", folder + "/", "");
        return at(folder + "/");
    }

    void create(String path, String content) {
        expect(201, "PUT", path, content);
    }

    String read(String path) {
        return expect(200, "GET", path, "").body();
    }

    HttpResponse<String> transfer(int status, String method, String from, String to, String... headers) {
        return expect(status, method, from, "",
                Stream.concat(Stream.of("Destination", url(to)), Stream.of(headers)).toArray(String[]::new));
    }

    /** The members of a folder, by their escaped names. */
    List<String> list(String folder) {
        List<String> all = texts(expect(207, "PROPFIND", folder, "<propfind xmlns='DAV:'><prop><getetag/></prop></propfind>",
                "Depth", "1").body(), "href");
        return all.stream().skip(1).map(href -> href.substring(all.getFirst().length())).toList();
    }

    /** The text of a property of any namespace. */
    String property(String path, String name) {
        return String.join("", texts(expect(207, "PROPFIND", path, "", "Depth", "0").body(), name));
    }

    static String lockInfo(String scope) {
        return "<?xml version='1.0'?><D:lockinfo xmlns:D='DAV:'><D:lockscope><D:" + scope
                + "/></D:lockscope><D:locktype><D:write/></D:locktype><D:owner><D:href>me</D:href></D:owner></D:lockinfo>";
    }

    /** Takes an exclusive lock, and returns its token in brackets. */
    public String lock(String path, String... headers) {
        HttpResponse<String> answer = send("LOCK", path, lockInfo("exclusive"), headers);
        return answer.headers().firstValue("Lock-Token").orElseThrow(() -> new AssertionError(answer + answer.body()));
    }

    /** Of the elements with this local name. It fails unless the XML is well-formed. */
    static List<String> texts(String xml, String name) {
        try {
            NodeList found = DocumentBuilderFactory.newDefaultNSInstance().newDocumentBuilder()
                    .parse(new ByteArrayInputStream(xml.getBytes(UTF_8))).getElementsByTagNameNS("*", name);
            return IntStream.range(0, found.getLength()).mapToObj(i -> found.item(i).getTextContent()).toList();
        } catch (ParserConfigurationException | SAXException | IOException wrong) {
            throw new AssertionError(xml, wrong);
        }
    }
}
