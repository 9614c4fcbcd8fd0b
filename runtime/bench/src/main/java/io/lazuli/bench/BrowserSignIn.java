package io.lazuli.bench;

import io.lazuli.api.identity.UserApi;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Signs a user in as a browser does. */
final class BrowserSignIn {

    static final String FORM = "Content-Type: application/x-www-form-urlencoded\r\n";
    private static final Pattern HIDDEN = Pattern.compile("type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\"");
    private static final Pattern ACTION = Pattern.compile("action=\"([^\"]*)\"");

    private BrowserSignIn() {}

    /** Makes the user {@code alice}, and returns the header line with her cookie for the deployment. */
    static String ofNewUser(LaunchedCloud cloud, String deployment, List<String> groups) throws IOException {
        String password = UUID.randomUUID().toString();
        cloud.adminClient().call(UserApi.CREATE_USER, new UserApi.CreateUser(
                "alice", new UserApi.NewUser("Alice Example", "alice@example.test", groups, false, password)));
        try (HttpConnection site = new HttpConnection(cloud.gateways(deployment, "/").getFirst())) {
            URI page = follow(site, URI.create("/.auth/login"));
            try (HttpConnection issuer = new HttpConnection(page)) {
                issuer.exchange(issuer.request("GET", page.getRawPath() + "?" + page.getRawQuery(), "", ""));
                String form = HIDDEN.matcher(issuer.body()).results().map(field -> "&" + field.group(1) + "=" + field.group(2))
                        .collect(Collectors.joining("", "username=alice&password=" + password, ""));
                String action = ACTION.matcher(issuer.body()).results().findFirst().orElseThrow().group(1);
                issuer.exchange(issuer.request("POST", action, FORM + cookiesOf(issuer), form));
                follow(site, location(issuer));
            }
            return cookiesOf(site);
        }
    }

    private static URI follow(HttpConnection site, URI address) throws IOException {
        site.exchange(site.request("GET", address.getRawPath() + "?" + Objects.toString(address.getRawQuery(), ""),
                cookiesOf(site), ""));
        return location(site);
    }

    private static URI location(HttpConnection connection) throws IOException {
        return URI.create(connection.headers("Location").stream().findFirst()
                .orElseThrow(() -> new IOException("the sign-in has failed: " + connection.body())));
    }

    private static String cookiesOf(HttpConnection connection) {
        return connection.headers("Set-Cookie").stream().map(cookie -> cookie.split(";", 2)[0])
                .collect(Collectors.joining("; ", "Cookie: ", "\r\n"));
    }
}
