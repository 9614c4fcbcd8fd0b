package io.lazuli.api.storage;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Filtered;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.RequestReader;
import io.lazuli.api.Resource;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.View;
import java.util.List;
import java.util.Map;

/** Storage accounts, their keys, and what they set for their blobs. */
public final class AccountApi {

    public static final Endpoint<ListAccounts, Accounts> LIST = Endpoint.get(
            "/accounts", Permission.READ, ListAccounts.class, Accounts.class, "Lists accounts in the order of their names")
            .on(Target.ANY);
    public static final Endpoint<OfAccount, Changed> CREATE = Endpoint.put(
            "/accounts/{account}", Permission.OWN, OfAccount.class, Changed.class,
            "Creates an account with two new keys, in the request's project").answering(201).on(Target.ACCOUNT.creating());
    public static final Endpoint<OfAccount, Changed> DELETE = Endpoint.delete(
            "/accounts/{account}", Permission.OWN, OfAccount.class, Changed.class,
            "Makes an account's keys void, and then deletes its data").answering(202).on(Target.ACCOUNT);
    public static final Endpoint<OfAccount, Keys> KEYS = Endpoint.get(
            "/accounts/{account}/keys", Permission.OWN, OfAccount.class, Keys.class,
            "Shows the keys").revealing(Reveals.SECRETS).on(Target.ACCOUNT);
    public static final Endpoint<RollKey, Changed> ROLL_KEY = Endpoint.post(
            "/accounts/{account}/keys/{key}/roll", Permission.OWN, RollKey.class, Changed.class, "Replaces a key")
            .on(Target.ACCOUNT);
    public static final Endpoint<OfAccount, Changed> KEYS_OFF = Endpoint.post(
            "/accounts/{account}/keys/off", Permission.OWN, OfAccount.class, Changed.class,
            "Switches the keys off, so that only identities are accepted").on(Target.ACCOUNT);
    public static final Endpoint<OfAccount, Changed> KEYS_ON = Endpoint.post(
            "/accounts/{account}/keys/on", Permission.OWN, OfAccount.class, Changed.class, "Switches the keys on again")
            .on(Target.ACCOUNT);
    public static final Endpoint<OfAccount, Connection> CONNECTION_STRING = Endpoint.get(
            "/accounts/{account}/connection-string", Permission.OWN, OfAccount.class, Connection.class,
            "Shows the connection string with key 1").revealing(Reveals.SECRETS).on(Target.ACCOUNT);
    public static final Endpoint<OfAccount, Endpoints> ENDPOINTS = Endpoint.get(
            "/accounts/{account}/endpoints", Permission.READ, OfAccount.class, Endpoints.class,
            "Shows the URLs of the storage services for this account").on(Target.ACCOUNT);
    /** It needs no grant, because whoever has only a data role must find the blobs. */
    public static final Endpoint<Empty, BlobAddress> BLOB_ADDRESS = Endpoint.get(
            "/blob-address", Permission.READ, Empty.class, BlobAddress.class,
            "Tells any valid token where this node serves blobs").on(Target.ANY);
    public static final Endpoint<MakeLink, Link> LINK = Endpoint.post(
            "/accounts/{account}/links", Permission.OPERATE, MakeLink.class, Link.class,
            "Makes a link by which everybody reads one blob for a time").revealing(Reveals.SECRETS).on(Target.ACCOUNT);
    public static final Endpoint<MakeGrantingLink, Link> GRANTING_LINK = Endpoint.post(
            "/accounts/{account}/granting-links", Permission.OWN, MakeGrantingLink.class, Link.class,
            "Makes a link with any permissions to a blob or a container").revealing(Reveals.SECRETS).on(Target.ACCOUNT);
    public static final Endpoint<OfAccount, BlobSettings> BLOB_SETTINGS = Endpoint.get(
            "/accounts/{account}/blob-settings", Permission.READ, OfAccount.class, BlobSettings.class,
            "Shows whether versions and deleted containers are kept").on(Target.ACCOUNT);
    public static final Endpoint<SetBlobSettings, BlobSettings> SET_BLOB_SETTINGS = Endpoint.put(
            "/accounts/{account}/blob-settings", Permission.OWN, SetBlobSettings.class, BlobSettings.class,
            "Changes the blob settings that the query names").on(Target.ACCOUNT);
    public static final Endpoint<OfAccount, JsonNode> LIFECYCLE = Endpoint.get(
            "/accounts/{account}/lifecycle", Permission.READ, OfAccount.class, JsonNode.class,
            "Shows the lifecycle rules as a management policy").on(Target.ACCOUNT);
    public static final Endpoint<SetLifecycle, JsonNode> SET_LIFECYCLE = Endpoint.put(
            "/accounts/{account}/lifecycle", Permission.OWN, SetLifecycle.class, JsonNode.class, "Replaces the lifecycle rules")
            .on(Target.ACCOUNT);
    public static final Endpoint<OfAccount, JsonNode> CLEAR_LIFECYCLE = Endpoint.delete(
            "/accounts/{account}/lifecycle", Permission.OWN, OfAccount.class, JsonNode.class, "Removes the lifecycle rules")
            .on(Target.ACCOUNT);

    /** The longest time for which deleted containers can be kept. */
    public static final int MAX_CONTAINER_RETENTION_DAYS = 365;

    private AccountApi() {}

    public record ListAccounts(
            @InQuery(fallback = "1000") @Range(min = 1, max = 5_000) Integer maxResults,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    public record Accounts(List<Account> accounts, @Omittable String nextMarker) implements Filtered.WithoutOwners<Accounts> {

        @Override
        public Accounts visibleIn(View view) {
            return new Accounts(accounts.stream().filter(each -> view.sees(Resource.account(each.name()), each.project()))
                    .toList(), nextMarker);
        }
    }

    /**
     * @param createdAtMillis 0 if it is in the nodes' configuration
     * @param state {@code active}, {@code deleting} or {@code configured}
     * @param keysOff true or absent
     */
    public record Account(String name, long createdAtMillis, String state, String project, @Omittable Boolean keysOff) {}

    /** @param unconfirmedNodes edge nodes that could not be reached, and may go by what was before for up to the lease */
    public record Changed(String name, long createdAtMillis, String state, List<String> unconfirmedNodes, String project) {}

    /**
     * @param key2 a configured account may lack it
     * @param off true or absent
     */
    public record Keys(String name, String key1, @Omittable String key2, @Omittable Boolean off) {

        /** Without the keys. */
        @Override
        public String toString() {
            return "Keys[" + name + "]";
        }
    }

    public record RollKey(@InPath @Named(Name.ACCOUNT) String account, @InPath @Range(min = 1, max = 2) int key) {}

    /** @param publicUrls those of a cloud with standard ports, by service; null in other clouds */
    public record Endpoints(String blob, String queue, String table, @Omittable Map<String, String> publicUrls) {}

    /** @param url ends with a slash, which the name of an account follows */
    public record BlobAddress(String url) {}

    /** @param publicConnectionString with the addresses of a cloud with standard ports; null in other clouds */
    public record Connection(String connectionString, @Omittable String publicConnectionString) {

        /** Without the key. */
        @Override
        public String toString() {
            return "Connection[]";
        }
    }

    public record MakeLink(@InPath @Named(Name.ACCOUNT) String account, @InBody LinkTarget target) {}

    /** @param seconds for how long the link is valid */
    public record LinkTarget(String container, String blob, long seconds) {

        public static final long MAX_SECONDS = 366L * 24 * 3_600;
        private static final int MAX_BLOB_CHARS = 1_024;
        private static final String CONTAINER = "\\$[a-z]{1,62}|(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*";

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static LinkTarget read(JsonNode body) {
            String container = container(body);
            if (!(body.path("blob").textValue() instanceof String blob) || blob.isEmpty() || blob.length() > MAX_BLOB_CHARS) {
                throw ApiException.invalid("'blob' must be a name of 1 to " + MAX_BLOB_CHARS + " characters");
            }
            return new LinkTarget(container, blob, seconds(body));
        }

        private static String container(JsonNode body) {
            if (!(body.path("container").textValue() instanceof String container) || !container.matches(CONTAINER)) {
                throw ApiException.invalid("'container' must be the name of a container");
            }
            return container;
        }

        private static long seconds(JsonNode body) {
            return RequestReader.number("seconds", body.path("seconds").asText(), 1, MAX_SECONDS);
        }
    }

    public record MakeGrantingLink(@InPath @Named(Name.ACCOUNT) String account, @InBody LinkGrant grant) {}

    /**
     * @param blob empty for the whole container
     * @param permissions in the letters of Azure's {@code sp}
     */
    public record LinkGrant(String container, String blob, String permissions, long seconds) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static LinkGrant read(JsonNode body) {
            if (!(body.path("permissions").textValue() instanceof String letters) || !letters.matches("[racwdxyltfi]{1,11}")) {
                throw ApiException.invalid("'permissions' must be some of the letters racwdxyltfi");
            }
            String blob = body.path("blob").asText("").isEmpty() ? "" : LinkTarget.read(body).blob();
            return new LinkGrant(LinkTarget.container(body), blob, letters, LinkTarget.seconds(body));
        }
    }

    /** @param publicUrl the same at the address of a cloud with standard ports; null in other clouds */
    public record Link(String url, long expiresAtMillis, @Omittable String publicUrl) {}

    public record SetBlobSettings(
            @InPath @Named(Name.ACCOUNT) String account,
            @InQuery(value = "Whether former states of blobs are kept as versions", ignoresEmpty = true) Boolean versioning,
            @InQuery(value = "For how long deleted containers can be had back", ignoresEmpty = true)
            @Range(max = MAX_CONTAINER_RETENTION_DAYS) Integer containerRetentionDays) {}

    public record BlobSettings(boolean versioning, int containerRetentionDays) {}

    public record SetLifecycle(
            @InPath @Named(Name.ACCOUNT) String account, @InBody("A management policy of Azure Storage in JSON") byte[] policy) {}
}
