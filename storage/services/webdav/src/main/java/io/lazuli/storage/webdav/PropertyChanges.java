package io.lazuli.storage.webdav;

import io.lazuli.security.HttpDates;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.protocol.http.Reply;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.xml.namespace.QName;

/** PROPPATCH. All instructions of a request are one change of metadata. Source: RFC 4918, 9.2. */
final class PropertyChanges {

    /** What clients of ownCloud set to state a time. */
    private static final QName SECONDS_MODIFIED = Xml.dav("lastmodified");

    private PropertyChanges() {}

    private record Instruction(Xml property, boolean set) {}

    /** @param refused statuses; if there is any, nothing is changed */
    private record Outcome(Map<String, String> metadata, Map<QName, Integer> refused) {}

    static Reply patch(DavParts parts, DavCall call, byte[] body) {
        List<Instruction> instructions = instructions(Xml.parse(body, "propertyupdate"));
        DavPath path = call.path();
        DavCall.requireWritable(path);
        if (instructions.stream().anyMatch(Instruction::set)) {
            call.requireRoom();
        }
        Drive drive = parts.drive();
        return Guard.untilUndisturbed(() -> {
            Resource target = call.existing(drive);
            Guard guard = new Guard(parts, call, path);
            guard.requireConditions(target);
            guard.requireUnlocked(path);
            BlobConditions unchanged = guard.replacing(path, target.blob());
            Map<String, String> before = target.blob().isPresent() ? target.metadata() : FileBlobs.FOLDER_METADATA;
            Outcome outcome = apply(instructions, before, parts.clock().epochMillis());
            if (outcome.refused().isEmpty() && !outcome.metadata().equals(before)) {
                drive.keepVersions(path);
                if (target.blob().isPresent()) {
                    String blob = target.blob().get().name();
                    drive.change(path, rules -> new BlobCommand.SetMetadata(blob, outcome.metadata(), unchanged, rules));
                } else {
                    DavCall.requireName(path.withName(path.prefix()));
                    drive.put(path.withName(path.prefix()), Drive.draft(BlobHeaders.NONE, outcome.metadata()), null, unchanged);
                }
            }
            int otherwise = outcome.refused().isEmpty() ? 200 : 424;
            return Multistatus.of(Multistatus.response(call.href(target), instructions.stream().map(one -> one.property().name())
                    .distinct().collect(Collectors.toMap(name -> outcome.refused().getOrDefault(name, otherwise),
                            name -> Xml.element(name, ""), String::concat))));
        });
    }

    private static List<Instruction> instructions(Xml update) {
        List<Instruction> instructions = update.childrenWithLanguage().stream().filter(one -> one.is("set") || one.is("remove"))
                .flatMap(action -> action.childrenWithLanguage().stream().filter(prop -> prop.is("prop"))
                        .flatMap(prop -> prop.childrenWithLanguage().stream())
                        .map(property -> new Instruction(property, action.is("set")))).toList();
        if (instructions.isEmpty()) {
            throw new DavException(400, "The body names no property to set or remove.");
        }
        return instructions;
    }

    private static Outcome apply(List<Instruction> instructions, Map<String, String> before, long nowMillis) {
        Map<String, String> metadata = before;
        Map<QName, Xml> properties = FileMetadata.properties(before);
        Map<QName, Integer> refused = new HashMap<>();
        for (Instruction instruction : instructions) {
            QName name = instruction.property().name();
            if (LiveProperties.isProtected(name)) {
                refused.put(name, 403);
            } else if (!instruction.set()) {
                properties.remove(name);
            } else if (name.equals(LiveProperties.WINDOWS_MODIFIED) || name.equals(SECONDS_MODIFIED)) {
                Optional<Instant> time = time(instruction.property(), nowMillis);
                if (time.isPresent()) {
                    metadata = FileMetadata.withTime(metadata, time.get());
                } else {
                    refused.put(name, 409);
                }
            } else {
                properties.put(name, instruction.property());
            }
        }
        Optional<Map<String, String>> after = FileMetadata.withProperties(metadata, properties.values());
        if (after.isEmpty()) {
            instructions.stream().filter(Instruction::set).forEach(one -> refused.putIfAbsent(one.property().name(), 507));
        }
        return new Outcome(after.orElse(before), refused);
    }

    private static Optional<Instant> time(Xml property, long nowMillis) {
        return property.name().equals(SECONDS_MODIFIED) ? FileMetadata.parseSeconds(property.text())
                : HttpDates.parseAnyForm(property.text().strip(), nowMillis).stream().mapToObj(Instant::ofEpochMilli).findFirst();
    }
}
