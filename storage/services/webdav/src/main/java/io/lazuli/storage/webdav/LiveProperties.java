package io.lazuli.storage.webdav;

import io.lazuli.security.HttpDates;
import io.lazuli.storage.partition.format.Ticks;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.namespace.QName;

/** The properties that the server computes. Source: RFC 4918, 15, and [MS-WDVME] for Explorer's. */
final class LiveProperties {

    static final QName WINDOWS_MODIFIED = new QName("urn:schemas-microsoft-com:", "Win32LastModifiedTime");
    static final QName LOCK_DISCOVERY = Xml.dav("lockdiscovery");

    private static final Set<String> PROTECTED = Set.of("creationdate", "getcontentlength", "getcontenttype", "getetag",
            "getlastmodified", "lockdiscovery", "resourcetype", "supportedlock", "quota-available-bytes", "quota-used-bytes");
    private static final String SUPPORTED_LOCKS = Stream.of("exclusive", "shared").map(scope ->
            "<D:lockentry><D:lockscope><D:" + scope + "/></D:lockscope><D:locktype><D:write/></D:locktype></D:lockentry>")
            .collect(Collectors.joining());

    private LiveProperties() {}

    static boolean isProtected(QName name) {
        return name.getNamespaceURI().equals(Xml.DAV) && PROTECTED.contains(name.getLocalPart());
    }

    /**
     * The written elements by their names.
     *
     * @param otherMillis the time of a folder that has no blob
     * @param locks of the container
     */
    static Map<QName, String> of(Resource resource, long otherMillis, List<DavLock> locks, long nowMillis) {
        Map<QName, String> all = new LinkedHashMap<>();
        BiConsumer<String, String> add =
                (name, content) -> all.put(Xml.dav(name), "<D:" + name + ">" + content + "</D:" + name + ">");
        long modifiedMillis = resource.blob().map(FileMetadata::modifiedMillis).orElse(otherMillis);
        long createdMillis = resource.blob().map(blob -> Ticks.toEpochMillis(blob.createdTicks())).orElse(otherMillis);
        add.accept("resourcetype", resource instanceof Resource.Folder ? "<D:collection/>" : "");
        add.accept("displayname", Xml.escape(resource.path().lastSegment()));
        add.accept("creationdate", Instant.ofEpochSecond(Math.min(createdMillis, modifiedMillis) / 1_000).toString());
        add.accept("getlastmodified", HttpDates.format(modifiedMillis));
        if (resource instanceof Resource.File file) {
            add.accept("getcontentlength", Long.toString(file.state().lengthBytes()));
            add.accept("getcontenttype", Xml.escape(file.contentType()));
            add.accept("getetag", Xml.escape(file.state().etag()));
        }
        add.accept("supportedlock", resource.path().isAboveContainers() ? "" : SUPPORTED_LOCKS);
        add.accept(LOCK_DISCOVERY.getLocalPart(), locks.stream().filter(lock -> lock.covers(resource.path()))
                .map(lock -> lock.toXml(nowMillis)).collect(Collectors.joining()));
        all.put(WINDOWS_MODIFIED, Xml.element(WINDOWS_MODIFIED, HttpDates.format(modifiedMillis)));
        return all;
    }
}
