package io.lazuli.storage.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.protocol.http.Reply;
import io.lazuli.storage.protocol.http.ReplyBody;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import javax.xml.namespace.QName;

/** One PROPFIND. Its answer is written in parts while the client takes them. Source: RFC 4918, 9.1. */
final class PropertySearch implements ReplyBody {

    private static final int PART_CHARS = 128 << 10;

    private final DavParts parts;
    private final DavCall call;
    private final Wanted wanted;
    private final List<DavLock> locks;
    private final long folderMillis;
    /** Null for a search without members. */
    private final FolderPages members;
    /** What is written and not sent yet. */
    private final StringBuilder unsent = new StringBuilder(Multistatus.BEGIN);
    private boolean complete;

    /** @param named the properties that are asked for by name */
    private record Wanted(boolean all, boolean onlyNames, List<QName> named) {

        static Wanted of(byte[] body) {
            if (body.length == 0) {
                return new Wanted(true, false, List.of());
            }
            Xml search = Xml.parse(body, "propfind");
            if (Stream.of("allprop", "propname", "prop").filter(kind -> search.child(kind).isPresent()).count() != 1) {
                throw new DavException(400, "The body must have one of allprop, propname and prop.");
            }
            return new Wanted(search.child("prop").isEmpty(), search.child("propname").isPresent(), search.child("prop")
                    .or(() -> search.child("include")).stream().flatMap(list -> list.children().stream()).map(Xml::name)
                    .distinct().toList());
        }
    }

    private record Bytes(ByteBuffer bytes) implements Part {

        @Override
        public void release() {}
    }

    private PropertySearch(DavParts parts, DavCall call, Wanted wanted, boolean withMembers) {
        DavPath path = call.path();
        this.parts = parts;
        this.call = call;
        this.wanted = wanted;
        boolean showsLocks = wanted.all() || wanted.named().contains(LiveProperties.LOCK_DISCOVERY);
        this.locks = showsLocks ? parts.locks().of(path) : List.of();
        this.folderMillis = path.isAboveContainers() ? parts.clock().epochMillis()
                : Ticks.toEpochMillis(parts.drive().container(path).orElseThrow(DavException::notFound).modifiedTicks());
        this.members = withMembers ? new FolderPages(parts, call) : null;
    }

    static Reply find(DavParts parts, DavCall call, byte[] body) {
        Wanted wanted = Wanted.of(body);
        Resource target = call.existing(parts.drive());
        boolean folder = target instanceof Resource.Folder;
        // Office adds ",noroot".
        String depth = Objects.toString(call.header("Depth"), "infinity").toLowerCase(Locale.ROOT).replace(",noroot", "");
        if (!Set.of("0", "1", "infinity").contains(depth)) {
            throw new DavException(400, "Depth must be 0 or 1.");
        }
        if (folder && depth.equals("infinity")) {
            throw new DavException(403, "Depth must be 0 or 1.", "<D:propfind-finite-depth/>");
        }
        if (call.header("If") != null) {
            new Guard(parts, call, call.path()).requireIfHeader(target);
        }
        PropertySearch search = new PropertySearch(parts, call, wanted, folder && depth.equals("1"));
        search.write(target);
        search.fill();
        return Reply.streaming(207, Multistatus.TYPE,
                search.complete ? search.unsent.toString().getBytes(UTF_8).length : Reply.UNKNOWN_LENGTH, search);
    }

    @Override
    public CompletionStage<Part> next() {
        return CompletableFuture.supplyAsync(() -> {
            fill();
            byte[] bytes = unsent.toString().getBytes(UTF_8);
            unsent.setLength(0);
            return bytes.length == 0 ? null : new Bytes(ByteBuffer.wrap(bytes));
        }, parts.threads());
    }

    @Override
    public void close() {}

    private void fill() {
        while (!complete && unsent.length() < PART_CHARS) {
            Optional<Resource> member = members == null ? Optional.empty() : members.next();
            member.ifPresent(this::write);
            if (member.isEmpty()) {
                unsent.append(Multistatus.END);
                complete = true;
            }
        }
    }

    private void write(Resource resource) {
        Map<QName, String> present = LiveProperties.of(resource, folderMillis, locks, parts.clock().epochMillis());
        FileMetadata.properties(resource.metadata()).forEach((name, property) -> present.put(name, property.write()));
        Map<Integer, String> byStatus = new HashMap<>();
        Set<QName> names = new LinkedHashSet<>(wanted.all() ? present.keySet() : Set.of());
        names.addAll(wanted.named());
        for (QName name : names) {
            String value = present.get(name);
            byStatus.merge(value == null ? 404 : 200, value == null || wanted.onlyNames() ? Xml.element(name, "") : value,
                    String::concat);
        }
        unsent.append(Multistatus.response(call.href(resource), byStatus.isEmpty() ? Map.of(200, "") : byStatus));
    }
}
