package io.lazuli.kernel;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The cloud's format level: one number for all that nodes of different versions must agree on, which is rows, events,
 * Raft entries, kinds of messages and requests between nodes. A version that adds a form takes the next level for it,
 * and goes on to write the former one until the cloud has reached that level:
 *
 * <pre>
 * byte version = level.hasReached(FormatLevel.SELF_HEALING) ? 2 : 1;
 * </pre>
 *
 * <p>The cloud reaches a level when every node can read it, never before and never back (the store's
 * {@code FormatUpgrader}). A component added at the end of a message needs no level.
 *
 * <p>Levels: 2 is the first. Rows, events and entries that the release {@code 78f5267} has stored are of level 2, too;
 * its messages are not ({@link FormatRange#FIRST_RELEASE}). 3 is {@link #SELF_HEALING}, 4 {@link #WEB_ROLES},
 * 5 {@link #UPDATES}, 6 {@link #ROLE_STATE}, 7 {@link #BACKUPS}, 8 {@link #INTEGRITY}, 9 {@link #BATCHES},
 * 10 {@link #WORKFLOWS}, 11 {@link #TEAMS}, 12 {@link #APPLICATIONS}, 13 {@link #SCALING}, 14 {@link #DATABASES},
 * 15 {@link #IDENTITIES}, 16 {@link #REPORTS}, 17 {@link #SYNC}, 18 {@link #ISOLATION},
 * 19 {@link #DATABASE_OPTIONS}, 20 {@link #PROVENANCE}, 21 {@link #REWIND}, 22 {@link #SLOTS}.
 *
 * <p>Each node has one instance, which holds what the node knows. Its parts get it from {@link FormatLevels} or from the store.
 * Any thread may use it. It is kept in the node's directory, from where a restarted node learns it before it writes anything.
 */
public final class FormatLevel {

    /** What this version of Lazuli can take part in. */
    public static final FormatRange UNDERSTOOD = new FormatRange(2, 39);
    /** Of data beside which no level is kept. */
    public static final int FIRST = 2;
    /**
     * From here on the cloud outlives the loss of nodes by itself: partitions keep the answers of their last calls,
     * voters of the store's groups have incarnations and move, nodes can be given up, and all join the cluster that the
     * store's leader forms.
     */
    public static final int SELF_HEALING = 3;

    /** From here on deployments may have web roles, programs and the options of roles, and nodes can be drained. */
    public static final int WEB_ROLES = 4;

    /**
     * From here on deployments can be updated and may have jobs, packages are stored as blobs, lifecycle rules may have tags
     * and creation ages, and page blobs can be copied from outside.
     */
    public static final int UPDATES = 5;

    /** From here on deployments may have queue and entity roles, and each has persistence ids of its own. */
    public static final int ROLE_STATE = 6;

    /** From here on groups can be checkpointed for a backup, and data and deployments can be restored. */
    public static final int BACKUPS = 7;

    /** From here on snapshots of the store have a seal, its starts have a checksum, and replicas compare digests. */
    public static final int INTEGRITY = 8;

    /** From here on commits and confirmations go to a leader in batches, and entity roles may have pipelined writes. */
    public static final int BATCHES = 9;

    /** From here on accounts may have hubs, and deployments may have workflow roles. */
    public static final int WORKFLOWS = 10;

    /** From here on there may be projects, tokens, secrets and an audit log, and stored keys may be encrypted. */
    public static final int TEAMS = 11;

    /** From here on a package may be a folder, a WAR or a static site, and the keys of roles can be set by hand. */
    public static final int APPLICATIONS = 12;

    /** From here on roles may have scale rules and resources, instances are rebalanced, and past figures are kept. */
    public static final int SCALING = 13;

    /** From here on there may be SQL databases, and deployments may name them. */
    public static final int DATABASES = 14;

    /** From here on there may be users, groups and clients, roles with an identity or a sign-in, and accounts without keys. */
    public static final int IDENTITIES = 15;

    /** From here on databases have archives and a login that only reads, and there may be reports and the role runner. */
    public static final int REPORTS = 16;

    /**
     * From here on containers may have a change log and keep versions for a time, queue roles may read changes, and users
     * may have device passwords.
     */
    public static final int SYNC = 17;

    /**
     * From here on clients may be limited to groups and providers to domains, access tokens can be revoked, the secret of a
     * deployment's roles can be rolled, and a sign-in may name origins.
     */
    public static final int ISOLATION = 18;

    /** From here on databases may have a locale, more logins, settings and scratch databases, and extensions have a list. */
    public static final int DATABASE_OPTIONS = 19;

    /** From here on blobs and their changes may have an author, a file id and the other end of a move. */
    public static final int PROVENANCE = 20;

    /**
     * From here on workflows can be rewound, and hubs have settings and an index by name, tag and parent. Workflows of roles
     * compensate after a limit, count the crashes of their steps, and may be held by an exception.
     */
    public static final int REWIND = 21;

    /** From here on chunks are placed by slots and not by Raft groups, and storage nodes may have further disks. */
    public static final int SLOTS = 22;

    /** From here on a cloud may keep its CA and its settings, invite machines, and restart or upgrade its own nodes. */
    public static final int FLEET = 23;

    /** From here on projects may have networks of their own, and their roles private and public ports. */
    public static final int NETWORKS = 24;

    /** From here on programs may have volumes, and any role may stop before its successor starts. */
    public static final int VOLUMES = 25;

    /** From here on roles may be container images, and snapshots may keep the owners of files. */
    public static final int IMAGES = 26;

    /** From here on the cloud builds, packages may follow Heroku's rules, and runs may be interactive. */
    public static final int BUILDS = 27;

    /** From here on roles may have HTTP/2, wildcard routes and a gateway policy, and deployments may direct their traffic. */
    public static final int GATEWAY = 28;

    /** From here on hubs may have durable entities, and histories the messages to them. */
    public static final int DURABLE_ENTITIES = 29;

    /** From here on the directory may have a sign-in policy, passkeys, guests and a mail server, and backups are recorded. */
    public static final int ACCOUNTS = 30;

    /** From here on snapshots keep extended attributes and ACLs, and a volume below {@code /app} is a folder's directory too. */
    public static final int ATTRIBUTES = 31;

    /** From here on projects may have grants of public ports, and quotas of databases, images and snapshots. */
    public static final int SHARES = 32;

    /** From here on actor roles may take a queue, runs may have an actor system of their own, and entities a heartbeat. */
    public static final int ACTORS = 33;

    /** From here on a cloud may have receivers of alerts and a schedule of backups, and nodes tell their vitals. */
    public static final int ALERTS = 34;

    /** From here on roles may share volumes, and may mount them read-only. */
    public static final int SHARED_VOLUMES = 35;

    /** From here on answers may wait for a snapshot, and volumes may fail over by themselves. */
    public static final int DURABLE_VOLUMES = 36;

    /** From here on the cloud's settings may have standard ports and a virtual address. */
    public static final int STANDARD_PORTS = 37;

    /** From here on images may end for good, serve several HTTP ports, mount a tmpfs, and have secrets inside texts. */
    public static final int COMPOSE = 38;

    /** From here on deployments may have added jobs, a password and a named Dockerfile, and builds may use official images. */
    public static final int RECIPES = 39;

    private final AtomicInteger current = new AtomicInteger(UNDERSTOOD.lowest());

    /** For a node that knows that much already. A new instance knows the lowest level that is understood. */
    public static FormatLevel at(int level) {
        FormatLevel known = new FormatLevel();
        known.learn(level);
        return known;
    }

    /** The cloud's level as far as this node knows: never higher than it is, perhaps lower for a second. */
    public int current() {
        return current.get();
    }

    /** Whether the forms of that level may be written. */
    public boolean hasReached(int level) {
        return current.get() >= level;
    }

    /**
     * The cloud has reached that level, and this node has written it down. What is lower than what is known changes
     * nothing.
     */
    public void learn(int level) {
        current.accumulateAndGet(level, Math::max);
    }
}
