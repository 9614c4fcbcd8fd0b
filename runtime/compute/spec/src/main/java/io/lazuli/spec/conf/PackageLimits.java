package io.lazuli.spec.conf;

import io.lazuli.packing.PackingLimits;

/** What a role package may be at most. Beyond a limit it is refused when it is deployed, with the limit in the message. */
public final class PackageLimits {

    public static final long MAX_PACKAGE_BYTES = PackingLimits.MAX_PACKAGE_BYTES;
    public static final int MAX_ENTRIES = 500_000;
    /** The archive's list of its entries, which is in the heap while the package is open. */
    public static final int MAX_DIRECTORY_BYTES = PackingLimits.MAX_DIRECTORY_BYTES;
    public static final int MAX_LIBRARIES = 500;
    public static final int MAX_SERVICE_CONF_BYTES = 256 << 10;
    public static final int MAX_ROLES = 100;
    public static final int MAX_INSTANCES_PER_ROLE = 1_000;
    public static final int MAX_SETTINGS_PER_ROLE = 256;
    /** The sample {@code .env} of an application may list hundreds of empty variables. */
    public static final int MAX_SETTINGS_PER_IMAGE = 512;
    public static final int MAX_SETTING_NAME_CHARS = 128;
    public static final int MAX_SETTING_VALUE_CHARS = 8 << 10;
    public static final int MIN_MEMORY_MIB = 16;
    public static final int MAX_MEMORY_MIB = 64 << 10;
    public static final int DEFAULT_MEMORY_MIB = 128;
    public static final long MAX_STOP_TIMEOUT_MILLIS = 600_000;
    public static final long DEFAULT_STOP_TIMEOUT_MILLIS = 30_000;
    /** Of a program that {@code java} runs. */
    public static final int DEFAULT_JAVA_PROGRAM_MEMORY_MIB = 512;
    public static final int MAX_HEALTH_PATH_CHARS = 256;
    public static final int MAX_PORTS_PER_ROLE = 16;
    public static final int MAX_ENDPOINTS_PER_ROLE = 8;
    /** Of a role, and of each public port. */
    public static final int MAX_CLIENT_NETWORKS = 32;
    public static final int MAX_VOLUMES_PER_ROLE = 8;
    /** Of the roles that share volumes, with those of each of their instances. One commit has the records of all. */
    public static final int MAX_VOLUMES_PER_GROUP = 32;
    public static final int MAX_VOLUME_PATH_BYTES = 255;
    public static final long MIN_VOLUME_BYTES = 64L << 10;
    public static final long MAX_VOLUME_BYTES = 16L << 40;
    public static final long DEFAULT_VOLUME_BYTES = 10L << 30;
    public static final int MAX_COMMAND_WORDS = 128;
    public static final int MAX_COMMAND_CHARS = 4 << 10;
    /** Names and values together. Operating systems bound the environment of a process. */
    public static final int MAX_PROGRAM_SETTINGS_BYTES = 128 << 10;

    private PackageLimits() {}
}
