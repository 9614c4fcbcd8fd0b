package io.lazuli.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;

/** An owner of the team site, who uses its pages and forms through the gateway. */
final class SiteVisitor implements AutoCloseable {

    private final URI site;
    private final String cookie;
    private final HttpClient http;

    SiteVisitor(LaunchedCloud cloud, String deployment) throws IOException {
        site = cloud.gateways(deployment, "").getFirst();
        cookie = BrowserSignIn.ofNewUser(cloud, deployment, List.of(deployment + "-owners")).replace("Cookie: ", "").strip();
        // Java resolves no name below localhost. As a proxy, the gateway gets that name all the same.
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .proxy(ProxySelector.of(new InetSocketAddress(GatewayProcess.LOOPBACK, site.getPort()))).build();
    }

    String read(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(site + path)));
    }

    /** Returns the path of the next page. @param form encoded */
    String submit(String path, String form) throws IOException, InterruptedException {
        return post(path, "application/x-www-form-urlencoded", form);
    }

    void importCsv(String list, String csv) throws IOException, InterruptedException {
        submit(post(list.replace("/lists/", "/imports?list="), "multipart/form-data; boundary=part",
                "--part\r\nContent-Disposition: form-data; name=\"file\"; filename=\"rows.csv\"\r\n\r\n" + csv
                + "\r\n--part--\r\n"),
                "duplicates=ADD");
    }

    private String post(String path, String type, String body) throws IOException, InterruptedException {
        return new ObjectMapper().readTree(send(HttpRequest.newBuilder(URI.create(site + path)).header("Content-Type", type)
                .header("Idempotency-Key", UUID.randomUUID().toString()).POST(HttpRequest.BodyPublishers.ofString(body))))
                .path("location").asText();
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(request.header("Cookie", cookie).build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException(answer.uri() + " answers " + answer.statusCode() + ": " + answer.body());
        }
        return answer.body();
    }

    @Override
    public void close() {
        http.close();
    }
}
