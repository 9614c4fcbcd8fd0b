package io.lazuli.host.container;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;
import java.util.regex.Pattern;

/** The time zone of the node, as its C library finds it. */
public final class NodeTimeZone {

    private static final String ZONES = "usr/share/zoneinfo";
    /** It has no dots, so it is safe as a relative path. */
    private static final Pattern NAME = Pattern.compile("[\\w+:-]{1,64}(/[\\w+:-]{1,64}){0,3}");
    /** Of the format in tzfile(5). */
    private static final int HEADER_BYTES = 44;
    private static final int TYPE_BYTES = 6;

    private final String name;
    private final byte[] rules;

    private NodeTimeZone(String name, byte[] rules) {
        this.name = name;
        this.rules = rules;
    }

    /** Blocks. */
    public static NodeTimeZone find() throws IOException {
        return find(Path.of("/"), Optional.ofNullable(System.getenv("TZ")));
    }

    /** @param variable {@code TZ}, which counts if it names a zone of the machine */
    static NodeTimeZone find(Path root, Optional<String> variable) throws IOException {
        Path local = root.resolve("etc/localtime");
        Path note = root.resolve("etc/timezone");
        Optional<String> noted = Files.isRegularFile(note)
                ? nameIn(new String(Files.readAllBytes(note), StandardCharsets.UTF_8)) : Optional.empty();
        Optional<String> named = variable.flatMap(NodeTimeZone::nameIn).or(() -> Files.exists(local) ? Optional.empty() : noted)
                .filter(zone -> Files.isRegularFile(root.resolve(ZONES).resolve(zone)));
        if (named.isPresent()) {
            return new NodeTimeZone(named.get(), Files.readAllBytes(root.resolve(ZONES).resolve(named.get())));
        }
        if (!Files.isRegularFile(local)) {
            return utc();
        }
        Optional<String> linked =
                Files.isSymbolicLink(local) ? nameIn(Files.readSymbolicLink(local).toString()) : Optional.empty();
        return new NodeTimeZone(linked.or(() -> noted).orElseGet(ZoneId.systemDefault()::getId), Files.readAllBytes(local));
    }

    private static Optional<String> nameIn(String text) {
        return Optional.of(text.strip().replaceFirst("^.*zoneinfo/|^:", "")).filter(NAME.asMatchPredicate());
    }

    /** The header ends with the counts of types and of letters. The only type has the offset 0. */
    private static NodeTimeZone utc() {
        byte[] letters = "UTC\0".getBytes(StandardCharsets.US_ASCII);
        byte[] rules = new byte[HEADER_BYTES + TYPE_BYTES + letters.length];
        ByteBuffer.wrap(rules).put("TZif".getBytes(StandardCharsets.US_ASCII)).position(HEADER_BYTES - 2 * Integer.BYTES)
                .putInt(1).putInt(letters.length).put(HEADER_BYTES + TYPE_BYTES, letters);
        return new NodeTimeZone("Etc/UTC", rules);
    }

    /** Such as {@code Europe/Berlin}. */
    String name() {
        return name;
    }

    /** The content of its zone file. */
    byte[] rules() {
        return rules.clone();
    }
}
