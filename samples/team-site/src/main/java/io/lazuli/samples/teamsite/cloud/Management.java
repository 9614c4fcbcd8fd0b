package io.lazuli.samples.teamsite.cloud;

import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.base.Settings;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** The cloud's management API. The deployment needs the roles {@code directory-reader} and {@code data-granter} there. */
@Service
public final class Management {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int PAGE_SIZE = 1_000;
    private static final int NOT_FOUND = 404;

    /** @param principal its kind and name, such as {@code user/ada} or {@code group/staff} */
    public record Principal(String principal, String id, String displayName, String mail, boolean disabled, List<String> groups,
            Boolean guest) {

        /** The cloud leaves the field out for all others. */
        public boolean isGuest() {
            return Boolean.TRUE.equals(guest);
        }

        public String name() {
            return principal.substring(principal.indexOf('/') + 1);
        }

        public boolean isGroup() {
            return principal.startsWith("group/");
        }
    }

    public record Grant(String principal, String role, String scope, String grantedBy) {}

    record Principals(List<Principal> principals, String next) {

        List<Principal> usersAndGroups() {
            return principals.stream().filter(found -> found.isGroup() || found.principal().startsWith("user/")).toList();
        }
    }

    record Grants(List<Grant> grants) {}

    record InvitationOutcome(boolean sent) {}

    /** The API has not answered, or has refused. */
    public static final class Failure extends RuntimeException {

        private final int status;

        Failure(int status, String message, Throwable cause) {
            super(message, cause);
            this.status = status;
        }

        public boolean isTransient() {
            return status == 0 || status >= 500;
        }
    }

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
    private final String root;
    private final String self;
    private final Identity identity;

    public Management(Settings settings, Identity identity) {
        this.root = settings.require("LAZULI_MANAGEMENT_URL") + "/api/v1";
        this.self = "deployment/" + settings.deployment();
        this.identity = identity;
    }

    /** All users and local groups. */
    public List<Principal> directory() {
        List<Principal> all = new ArrayList<>();
        String after = "";
        do {
            Principals page = Json.read(
                    call("GET", "/principals?limit=" + PAGE_SIZE + "&after=" + encoded(after), ""), Principals.class);
            all.addAll(page.usersAndGroups());
            after = page.next();
        } while (!after.isEmpty());
        return all;
    }

    public Optional<Principal> principal(String id) {
        return search(id).stream().filter(found -> found.id().equals(id)).findFirst();
    }

    /** The first users and groups with this id, or with this text in a name or a mail address. */
    public List<Principal> search(String text) {
        return Json.read(call("GET", "/principals?search=" + encoded(text), ""), Principals.class).usersAndGroups();
    }

    /** Whether the cloud has sent the invitation that this site has proposed with this path as its landing. */
    public boolean hasInvited(String mail, String landing) {
        String query = "?mail=" + encoded(mail) + "&landing=" + encoded(landing);
        return Json.read(call("GET", "/proposed-invitation" + query, ""), InvitationOutcome.class).sent();
    }

    /** Whether this deployment has given it. */
    public boolean isOwn(Grant grant) {
        return grant.grantedBy().equals(self);
    }

    public List<Grant> grants(String scope) {
        return Json.read(call("GET", "/grants?scope=" + encoded(scope), ""), Grants.class).grants();
    }

    public void grant(String principal, String role, String scope) {
        call("POST", "/grants", Json.write(Map.of("principal", principal, "role", role, "scope", scope)));
    }

    /** A grant that is gone already is no failure. */
    public void revoke(Grant grant) {
        try {
            call("DELETE", "/grants?principal=" + encoded(grant.principal()) + "&role=" + encoded(grant.role()) + "&scope="
                    + encoded(grant.scope()), "");
        } catch (Failure e) {
            if (e.status != NOT_FOUND) {
                throw e;
            }
        }
    }

    private String call(String method, String target, String json) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(root + target)).timeout(TIMEOUT)
                .header("Authorization", "Bearer " + identity.token("urn:lazuli:management"))
                .header("Content-Type", "application/json").method(method, HttpRequest.BodyPublishers.ofString(json)).build();
        try {
            HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() / 100 != 2) {
                throw new Failure(answer.statusCode(), "The cloud answers " + answer.statusCode() + ": " + answer.body(), null);
            }
            return answer.body();
        } catch (IOException e) {
            throw new Failure(0, "The cloud's management API does not answer: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure(0, "A call of the management API was interrupted.", e);
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
