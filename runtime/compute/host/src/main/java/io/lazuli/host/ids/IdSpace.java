package io.lazuli.host.ids;

import io.lazuli.kernel.ids.IdMap;
import io.lazuli.kernel.ids.UserNamespace;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The user namespace in which this JVM handles images. Its root is the node's user, and has all rights over the files of all its
 * ids and over the networks of sandboxes. With subordinate ids, the id N of an image is N + 1 in it. Without them it has only its
 * root, which then owns all files of images. Any thread.
 */
public final class IdSpace {

    /** An image has the ids below this. */
    public static final int IMAGE_IDS = IdMap.IMAGE_IDS;

    private static final Logger LOG = LoggerFactory.getLogger(IdSpace.class);
    /** Guarded by the class. */
    private static IdSpace ofJvm;

    private final Optional<UserNamespace> namespace;
    private final String problem;

    IdSpace(Optional<UserNamespace> namespace, String problem) {
        this.namespace = namespace;
        this.problem = problem;
    }

    /** The first call blocks. The result never changes, because running code and files depend on it. */
    public static synchronized IdSpace get() {
        if (ofJvm == null) {
            ofJvm = make();
        }
        return ofJvm;
    }

    private static IdSpace make() {
        try {
            return new IdSpace(Optional.of(UserNamespace.withSubordinateIds()), "");
        } catch (IOException e) {
            LOG.debug("There are no subordinate ids", e);
            return withOwnId(e.getMessage());
        }
    }

    /** Root gets none, because an image would then run as the machine's root. */
    private static IdSpace withOwnId(String problem) {
        try {
            return new IdSpace(UserNamespace.isRoot() ? Optional.empty() : Optional.of(UserNamespace.withOwnId()), problem);
        } catch (IOException e) {
            LOG.debug("There is no user namespace", e);
            return new IdSpace(Optional.empty(), e.getMessage());
        }
    }

    /** Without it no image runs, and the methods that throw fail with the {@link #problem}. */
    public boolean exists() {
        return namespace.isPresent();
    }

    public boolean hasSubordinateIds() {
        return problem.isEmpty();
    }

    /** Why it has no subordinate ids or does not exist, with the remedy; else empty. */
    public String problem() {
        return problem;
    }

    /**
     * The words that run the command after them as its root. They make no further process.
     *
     * @param options further ones of {@code nsenter}
     */
    public List<String> enter(String... options) throws IOException {
        return namespace().enter(options);
    }

    /** What a process in here calls a user or group id of an image. */
    public int inside(int imageId) {
        return hasSubordinateIds() ? Objects.checkIndex(imageId, IMAGE_IDS) + 1 : 0;
    }

    /** Translates between the user ids of images and of the machine. */
    public IdMap users() throws IOException {
        return namespace().users();
    }

    public IdMap groups() throws IOException {
        return namespace().groups();
    }

    UserNamespace namespace() throws IOException {
        return namespace.orElseThrow(() -> new IOException(problem));
    }
}
