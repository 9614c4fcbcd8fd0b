package io.lazuli.api.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * One thing that is backed up and restored as a whole. Its data are {@link Entry entries}. Its JSON has at most
 * {@link TransferLimits#MAX_ENTRY_BYTES}.
 *
 * @param account empty unless {@link ItemKind#hasAccount()}
 * @param name unique within kind and account; of an account its own name. A container that is deleted softly is called
 *     {@code NAME/VERSION}
 * @param secrets what a backup holds only encrypted; empty if there is nothing, or if it was left out
 * @param location tells the {@link Checkpoint} that listed the item where its entries are. Not part of a backup, so it is
 *     empty in a restore
 */
public record Item(ItemKind kind, String account, String name, ObjectNode properties, ObjectNode secrets, String location) {

    /** The property by which a hub or a volume says that it is restored and left out with that deployment. */
    public static final String DEPLOYMENT = "deployment";
    /** The property that names the project of an account, a deployment, a secret or a database. The default may be missing. */
    public static final String PROJECT = "project";
    /** The property of a deployment with an image, for which the rules of networks hold in any project. */
    public static final String HAS_IMAGE = "hasImage";
    /** The property of a project that names its own account. */
    public static final String ACCOUNT = "account";
    /** The property of a deployment that lists the secrets which its versions use, without their project. */
    public static final String SECRETS = "secretNames";
    /** The property of a deployment that lists the databases which it names. */
    public static final String DATABASES = "databaseNames";
    /** The property of a volume that tells when its snapshot was taken. It is missing if there was none. */
    public static final String SNAPSHOT_AT = "snapshotAt";
    /**
     * The property of a volume that tells why its snapshot may lack writes from before the backup. It is empty if the snapshot
     * has them all. It is missing if the node was of an earlier version, which cannot tell.
     */
    public static final String STALE_CAUSE = "staleCause";

    /** Of an {@link ItemKind#ARCHIVE}: the name of its database. */
    public String archivedDatabase() {
        return name.substring(0, Math.max(0, name.indexOf('/')));
    }

    /** Of an {@link ItemKind#ARCHIVE}: the id that its database had. */
    public String archivedId() {
        return name.substring(name.indexOf('/') + 1);
    }
}
