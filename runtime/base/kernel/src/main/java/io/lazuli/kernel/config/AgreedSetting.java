package io.lazuli.kernel.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigRenderOptions;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The settings in which the nodes of a cloud must agree. All others may differ from node to node. */
public enum AgreedSetting {
    CLOUD_NAME("lazuli.cloud.name", Kind.TEXT, false, "the nodes refuse each other"),
    MOVED(MovedAddresses.KEY, Kind.SET, false, "some nodes look for copies at former addresses"),
    MODE("lazuli.mode", Kind.TEXT, false, "only some nodes know the account devstoreaccount1"),
    SECURE("lazuli.development.secure", Kind.TEXT, false, "some nodes take workflows without credentials"),
    DEVELOPMENT_KEY("lazuli.development.account-key", Kind.SECRET, false,
            "a key of devstoreaccount1 counts at some nodes only"),
    ACCOUNTS("lazuli.accounts", Kind.ACCOUNTS, false, "a key that one node accepts is refused by another"),
    SHARDS("lazuli.fabric.shards", Kind.TEXT, false, "nodes look for a deployment in different places"),
    DOMAIN("lazuli.cloud.domain", Kind.TEXT, false, "a web role is found at some gateways only"),
    IDENTITY_URL("lazuli.identity.url", Kind.TEXT, false, "the nodes name different issuers, so sign-ins fail at some"),
    TENANT("lazuli.identity.tenant", Kind.TEXT, false, "a token of one node is refused by another"),
    ADMIN_TOKEN("lazuli.admin.token", Kind.SECRET, true, "a token is accepted by some management APIs only"),
    CUSTOM_DOMAINS("lazuli.http.custom-domains", Kind.TEXT, true, "a host name leads to its account at some nodes only"),
    COPY_SOURCES("lazuli.blob.copy-sources", Kind.TEXT, true, "a copy from outside is allowed at some nodes only"),
    MAX_GROUPS("lazuli.store.max-groups", Kind.GROUPS, false,
            "the value of whichever node leads group 0 counts, so the highest wins in the end"),
    MAX_ENTRY("lazuli.store.max-entry-bytes", Kind.BYTES, false, "the limit of a commit depends on the node that leads"),
    MAX_FRAME("lazuli.store.raft.max-frame", Kind.BYTES, false, "a replica may refuse what its leader sends"),
    GARBAGE_GRACE("lazuli.partition.blob-service.garbage-grace", Kind.DURATION, false,
            "one node may remove bytes of blobs that another still counts on"),
    MAX_UPLOAD_TIME("lazuli.chunk.replication.max-upload-time", Kind.DURATION, false,
            "a long upload succeeds at some nodes only"),
    MAX_CLOCK_DIFFERENCE("lazuli.chunk.replication.max-clock-difference", Kind.DURATION, false,
            "one node may refuse bytes of blobs that another takes");

    private static final int DIGEST_BYTES = 8;
    /** A further key of {@link #valuesOf}: whether {@link #MAX_GROUPS} is {@code auto}. Older nodes do not report it. */
    public static final String IS_AUTO_GROUPS = "lazuli.store.max-groups.is-auto";
    private static final String AUTO = "auto";
    /** Older nodes report this default, and older doctors compare the texts. So {@code auto} is reported as the same. */
    private static final String AUTO_GROUPS = "3";

    private enum Kind { TEXT, SET, BYTES, DURATION, SECRET, ACCOUNTS, GROUPS }

    private final String key;
    private final Kind kind;
    private final boolean edgeOnly;
    private final String consequence;

    AgreedSetting(String key, Kind kind, boolean edgeOnly, String consequence) {
        this.key = key;
        this.kind = kind;
        this.edgeOnly = edgeOnly;
        this.consequence = consequence;
    }

    /**
     * The values by key, in a form that is equal where the meaning is. What cannot be read is left out.
     *
     * @param salt goes into the digests of secrets; without it they tell nothing
     */
    public static Map<String, String> valuesOf(Config config, boolean edge, String salt) {
        Map<String, String> values = new TreeMap<>();
        for (AgreedSetting setting : values()) {
            try {
                if (edge || !setting.edgeOnly) {
                    values.put(setting.key, setting.valueOf(config, salt));
                }
                if (setting == MAX_GROUPS) {
                    values.put(IS_AUTO_GROUPS, String.valueOf(setting.isAuto(config)));
                }
            } catch (ConfigException unreadable) {
                continue;
            }
        }
        return values;
    }

    public String key() {
        return key;
    }

    /** What happens when nodes differ. */
    public String consequence() {
        return consequence;
    }

    public boolean isSecret() {
        return kind == Kind.SECRET || kind == Kind.ACCOUNTS;
    }

    /** Whether only the values of storage nodes count. */
    public boolean isOfStorageNodes() {
        return kind == Kind.GROUPS;
    }

    /** A reported value as people should read it. */
    public String shown(String value) {
        return kind == Kind.GROUPS && value.equals(AUTO_GROUPS) ? AUTO + " or " + AUTO_GROUPS : value;
    }

    private String valueOf(Config config, String salt) {
        return switch (kind) {
            case TEXT -> config.getAnyRef(key) instanceof Map
                    ? config.getValue(key).render(ConfigRenderOptions.concise()) : config.getString(key);
            case GROUPS -> isAuto(config) ? AUTO_GROUPS : config.getString(key);
            case SET -> config.getStringList(key).stream().map(entry -> entry.replace(" ", "")).sorted().toList().toString();
            case BYTES -> config.getBytes(key) + " bytes";
            case DURATION -> config.getDuration(key).toMillis() + " ms";
            case SECRET -> digest(salt + config.getString(key));
            case ACCOUNTS -> {
                List<String> accounts =
                        config.getList(key).stream().map(account -> account.render(ConfigRenderOptions.concise())).toList();
                // The first account is the cloud's own. The order of the others has no meaning.
                yield digest(salt + accounts.stream().limit(1).toList() + accounts.stream().sorted().toList());
            }
        };
    }

    private boolean isAuto(Config config) {
        return config.getString(key).strip().equalsIgnoreCase(AUTO);
    }

    private static String digest(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
