package io.lazuli.fabric.backup;

import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Page;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.deployment.DeploymentState;
import java.io.InputStream;
import java.util.Optional;

/** The blobs of a deployment's images as entries of its item. Methods block. A handle names one attempt of a restore. */
public interface ImageContents {

    /** Of each such entry. */
    String TYPE = "imageBlob";
    /** Begins the key of each such entry. */
    String KEY_PREFIX = "image/";
    /** Begins the id of each such content. */
    String ID_PREFIX = "image-";

    /** Whether a version that a backup keeps has an image. */
    boolean areNeededBy(DeploymentState state);

    /**
     * Lists each blob once. An earlier version whose image is not whole is left out.
     *
     * @param cursor empty for the first page
     * @return empty if the image of the current version is not whole
     */
    Optional<Page<Entry>> entries(SavedDeployment saved, String cursor);

    byte[] read(Content content, long offset);

    Content upload(String handle, long lengthBytes, InputStream bytes);

    /** Drops the earlier versions whose images this attempt has not brought, and fails if the current version lacks one. */
    SavedDeployment restorable(String handle, SavedDeployment saved);

    /** The attempt has ended, and keeps its blobs no longer. */
    void release(String handle);
}
