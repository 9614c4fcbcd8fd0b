package io.lazuli.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

/** Builds a tar file in memory. Names are written as they are given. */
public final class TestTar {

    private static final int BLOCK_BYTES = 512;
    private static final int NAME_BYTES = 100;
    private static final int CHECKSUM_OFFSET = 148;
    private static final int MAGIC_OFFSET = 257;

    private final ByteArrayOutputStream entries = new ByteArrayOutputStream();
    private int uid;
    private int gid;

    /** Of the entries that follow. At first it is root. */
    public TestTar owner(int user, int group) {
        uid = user;
        gid = group;
        return this;
    }

    public TestTar file(String name, String text) {
        return file(name, 0644, text.getBytes(UTF_8));
    }

    public TestTar file(String name, int mode, byte[] content) {
        return entry('0', name, mode, "", content);
    }

    public TestTar directory(String name, int mode) {
        return entry('5', name + "/", mode, "", new byte[0]);
    }

    public TestTar symlink(String name, String target) {
        return entry('2', name, 0777, target, new byte[0]);
    }

    public TestTar hardLink(String name, String target) {
        return entry('1', name, 0644, target, new byte[0]);
    }

    public byte[] bytes() {
        return Arrays.copyOf(entries.toByteArray(), entries.size() + 2 * BLOCK_BYTES);
    }

    public byte[] gzip() {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(result)) {
            out.write(bytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return result.toByteArray();
    }

    private TestTar entry(char type, String name, int mode, String target, byte[] content) {
        ByteBuffer header = ByteBuffer.allocate(BLOCK_BYTES).put(nameField('L', name))
                .put("%07o\0%07o\0%07o\0%011o\0%011o\0        %c".formatted(mode, uid, gid, content.length, 0, type)
                        .getBytes(UTF_8))
                .put(nameField('K', target)).put(MAGIC_OFFSET, "ustar  ".getBytes(UTF_8));
        int sum = IntStream.range(0, BLOCK_BYTES).map(i -> header.get(i) & 0xff).sum();
        entries.writeBytes(header.put(CHECKSUM_OFFSET, "%06o\0".formatted(sum).getBytes(UTF_8)).array());
        entries.writeBytes(content);
        entries.writeBytes(new byte[Math.floorMod(-content.length, BLOCK_BYTES)]);
        return this;
    }

    /** A long name goes into an entry of its own, as with GNU tar. */
    private byte[] nameField(char longType, String name) {
        byte[] bytes = (name + "\0").getBytes(UTF_8);
        if (bytes.length > NAME_BYTES) {
            entry(longType, "././@LongLink", 0, "", bytes);
        }
        return Arrays.copyOf(bytes, NAME_BYTES);
    }
}
