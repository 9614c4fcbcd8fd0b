package io.lazuli.cli.sync;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.cli.context.ContextFile;
import io.lazuli.cli.context.PrivateFile;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.sync.Direction;
import io.lazuli.sync.FolderSync;
import io.lazuli.sync.Question;
import io.lazuli.sync.SyncStatus;
import io.lazuli.sync.remote.Link;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The folders that this user has synced, each in a private file beside the contexts. They are remembered outside of themselves,
 * so that a disk that is not mounted is noticed, and so that no link lies among files that are passed on.
 */
record Folders(Path directory) {

    private static final String RECORD = ".json";
    private static final String LINK = ".link";

    static Folders of(ContextFile contexts) {
        return new Folders(contexts.path().resolveSibling("sync"));
    }

    List<Folder> all() {
        try {
            return DurableFiles.listIfPresent(directory).stream()
                    .filter(file -> file.toString().endsWith(RECORD)).map(Folders::read)
                    .sorted(Comparator.comparing(Folder::path)).toList();
        } catch (IOException e) {
            throw new CliException("cannot read " + directory + ": " + e);
        }
    }

    Optional<Folder> find(Path folder) {
        return Optional.of(file(folder, RECORD).path()).filter(Files::exists).map(Folders::read);
    }

    /** The synced folder that is this path, or else the nearest that has it. */
    Folder around(Path path) {
        for (Path above = path; above != null; above = above.getParent()) {
            Optional<Folder> found = find(above);
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new CliException(path + " is in no synced folder; 'lazuli sync status' shows those");
    }

    private static Folder read(Path file) {
        try {
            JsonNode json = ApiJson.read(Files.readAllBytes(file), JsonNode.class);
            return new Folder(Path.of(json.required("path").asText()), json.required("target").asText(),
                    json.path("account").asText(), texts(json, "via"), texts(json, "cloud"), json.path("synced").asBoolean(),
                    Direction.valueOf(json.required("direction").asText()), texts(json, "ignore"));
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            throw new CliException("cannot read the synced folder in " + file + "; delete that file");
        }
    }

    private static List<String> texts(JsonNode json, String field) {
        return json.path(field).valueStream().map(JsonNode::asText).toList();
    }

    /** Returns the folder as it is remembered: a link goes into a file of its own. */
    Folder save(Folder given) {
        PrivateFile file = file(given.path(), RECORD);
        return file.locked(() -> {
            Folder folder = given;
            if (!given.target().startsWith(Folder.FILE) && Link.isMeant(given.target())) {
                PrivateFile link = file(given.path(), LINK);
                link.replace(given.target() + "\n");
                folder = given.withTarget(Folder.FILE + link.path(), given.account());
            }
            ObjectNode json = ApiJson.object().put("path", folder.path().toString()).put("target", folder.target())
                    .put("account", folder.account()).put("synced", folder.synced()).put("direction", folder.direction().name());
            folder.ignore().forEach(json.putArray("ignore")::add);
            folder.via().forEach(json.putArray("via")::add);
            folder.cloud().forEach(json.putArray("cloud")::add);
            if (!find(folder.path()).equals(Optional.of(folder))) {
                file.replace(json.toPrettyString() + "\n");
            }
            return folder;
        });
    }

    /** Returns whether it was known. */
    boolean forget(Path folder) {
        file(folder, LINK).delete();
        return file(folder, RECORD).delete();
    }

    /** Empty if the folder has no state. */
    static Optional<SyncStatus> status(Path folder) {
        try {
            return FolderSync.status(folder);
        } catch (IOException e) {
            throw new CliException("cannot read the state of " + folder + ": " + e.getMessage());
        }
    }

    /** Whether it was synced, and now has no state. Then that is its question. */
    boolean isMissing(Path folder) {
        return find(folder).filter(Folder::synced).isPresent() && status(folder).isEmpty();
    }

    boolean hasQuestion(Path folder) {
        return isMissing(folder) || status(folder).flatMap(SyncStatus::question).isPresent();
    }

    void answer(Path folder, Question.Answer answer) {
        if (!hasQuestion(folder)) {
            throw new CliException("sync has no question about " + folder);
        }
        try {
            FolderSync.answer(folder, answer);
        } catch (IOException e) {
            throw new CliException(folder + ": " + e.getMessage());
        }
    }

    private PrivateFile file(Path folder, String suffix) {
        UUID name = UUID.nameUUIDFromBytes(folder.toString().getBytes(StandardCharsets.UTF_8));
        return new PrivateFile(directory.resolve(name + suffix));
    }
}
