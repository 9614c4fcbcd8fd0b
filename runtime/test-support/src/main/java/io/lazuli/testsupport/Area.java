package io.lazuli.testsupport;

/**
 * The tags of system tests, as in {@code @Tag(Area.STORE)}. {@code mvn verify} leaves out every test that has a tag.
 * {@code .ci/run} reads the values from this file, and {@code contributing.md} says what each area holds. A tag must stand in
 * the file of the class that runs, because {@code .ci/run} finds the classes of an area by it.
 */
public final class Area {

    /** These run in every CI. */
    public static final String PROMISES = "promises";

    public static final String ACCESS = "access";
    public static final String ACCOUNTS = "accounts";
    public static final String ACTORS = "actors";
    public static final String ADDRESS = "address";
    public static final String ALERTS = "alerts";
    public static final String BUILDS = "builds";
    public static final String COMMANDS = "commands";
    public static final String COMPOSE = "compose";
    public static final String CONSOLE = "console";
    public static final String CONTAINERS = "containers";
    public static final String DATABASES = "databases";
    public static final String DOCUMENTS = "documents";
    public static final String EDITING = "editing";
    public static final String FAILOVER = "failover";
    public static final String FORMATS = "formats";
    public static final String GATEWAY = "gateway";
    public static final String NETWORKS = "networks";
    public static final String OFFICE = "office";
    public static final String OPERATIONS = "operations";
    public static final String POSTGRES = "postgres";
    public static final String QUERIES = "queries";
    public static final String RECIPES = "recipes";
    public static final String RECOVERY = "recovery";
    public static final String ROLES = "roles";
    public static final String SDKS = "sdks";
    public static final String SHELLS = "shells";
    public static final String SITE = "site";
    public static final String SNAPSHOTS = "snapshots";
    public static final String SPREAD = "spread";
    public static final String IMAGES = "images";
    public static final String MACHINES = "machines";
    public static final String UPGRADES = "upgrades";
    public static final String STORAGE = "storage";
    public static final String STORE = "store";
    public static final String TLS = "tls";
    public static final String VOLUMES = "volumes";
    public static final String WEB = "web";
    public static final String WORKFLOWS = "workflows";

    private Area() {}
}
