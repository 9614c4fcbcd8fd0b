package io.lazuli.storage.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.kernel.CloudClock;
import io.lazuli.storage.partition.blob.LeaseState;
import io.lazuli.storage.store.Row;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;

/**
 * A write lock, as its row keeps it.
 *
 * @param id of the lease that it may hold, and the end of its token
 * @param containerNumber tells the container from a later one of the same name
 * @param deep whether it covers all that lies below a folder
 * @param user the id of the principal who took it
 * @param owner the element that the client has sent to describe itself, as XML; perhaps empty
 * @param endMillis 0 once its end has begun
 */
record DavLock(String id, DavPath path, long containerNumber, boolean folder, boolean exclusive, boolean deep, String user,
        String owner, long endMillis) {

    static final long MAX_SECONDS = 24 * 3_600;
    /** For a client that names no time, or asks for ever. Its lock must end soon if it crashes. */
    static final long DEFAULT_SECONDS = 3_600;

    private static final int FORMAT = 1;

    static String newId(UUID random) {
        return LeaseState.LOCK_ID_PREFIX + random.toString().substring(LeaseState.LOCK_ID_PREFIX.length());
    }

    String token() {
        return "opaquelocktoken:" + id;
    }

    /** An end that is further away than any can be was set by a wrong clock. */
    boolean isAlive(long nowMillis) {
        return nowMillis < endMillis && endMillis - nowMillis <= MAX_SECONDS * 1_000 + CloudClock.NEAR_MILLIS;
    }

    boolean holdsLease() {
        return exclusive && !folder;
    }

    boolean covers(DavPath other) {
        return deep ? path.contains(other) : path.equals(other);
    }

    boolean overlaps(DavLock other) {
        return covers(other.path) || other.covers(path);
    }

    DavLock endingAt(long millis) {
        return new DavLock(id, path, containerNumber, folder, exclusive, deep, user, owner, millis);
    }

    /** @param condition the name of the element of RFC 4918, 16 */
    DavException refusal(String condition) {
        return new DavException(423, "The file or its folder is locked.",
                "<D:" + condition + ">" + Multistatus.href(path.href(folder)) + "</D:" + condition + ">");
    }

    /** As {@code lockdiscovery} shows it. */
    String toXml(long nowMillis) {
        return "<D:activelock><D:locktype><D:write/></D:locktype><D:lockscope><D:" + (exclusive ? "exclusive" : "shared")
                + "/></D:lockscope><D:depth>" + (deep ? "infinity" : "0") + "</D:depth>" + owner
                + "<D:timeout>Second-" + Math.max(1, Math.ceilDiv(endMillis - nowMillis, 1_000)) + "</D:timeout><D:locktoken>"
                + Multistatus.href(token()) + "</D:locktoken><D:lockroot>" + Multistatus.href(path.href(folder))
                + "</D:lockroot></D:activelock>";
    }

    byte[] key() {
        return (path.container() + "/" + id).getBytes(UTF_8);
    }

    byte[] value() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeUTF(path.name());
            out.writeLong(containerNumber);
            out.writeBoolean(folder);
            out.writeBoolean(exclusive);
            out.writeBoolean(deep);
            out.writeUTF(user);
            out.writeUTF(owner);
            out.writeLong(endMillis);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    static DavLock of(String account, Row row) {
        String[] key = new String(row.key(), UTF_8).split("/", 2);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(row.value()))) {
            if (in.readByte() != FORMAT) {
                throw new IOException("the row of a lock has an unknown form");
            }
            return new DavLock(key[1], new DavPath(account, key[0], in.readUTF()), in.readLong(), in.readBoolean(),
                    in.readBoolean(), in.readBoolean(), in.readUTF(), in.readUTF(), in.readLong());
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }
}
