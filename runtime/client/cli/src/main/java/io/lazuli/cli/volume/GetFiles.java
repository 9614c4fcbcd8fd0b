package io.lazuli.cli.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.packing.TarExtractor;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli volume get}. */
@Command(name = "get", description = "Fetches a file or a directory from a snapshot. Without --to it lists the directory.")
final class GetFiles extends OneVolume {

    private static final long LASTING_HEAD_MILLIS = 60_000;

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH",
            description = "Within the volume: notes.txt, and not data/notes.txt. The default is all of it.")
    private String path = "";

    @Option(names = "--snapshot", paramLabel = "N", description = "The default is the newest.")
    private Long number;

    @Option(names = "--to", paramLabel = "DIR|FILE|-",
            description = "Where it goes. With - that is standard output, where a directory is a tar.")
    private Path target;

    @Option(names = "--force", description = "Overwrite files that exist.")
    private boolean force;

    @Override
    protected void run() {
        boolean toOutput = Path.of("-").equals(target);
        if (toOutput && json) {
            throw new CliException("--json and '--to -' both need standard output");
        }
        VolumeApi.Summary volume = find();
        if (number == null) {
            if (volume.newest() == null) {
                throw new CliException(volume.fullName() + " has no snapshot yet");
            }
            VolumeApi.Snapshot newest = lastingSnapshot(volume);
            number = newest.number();
            console().note("This is " + VolumeText.aged(newest) + "."
                    + (volume.state().equals("in-use") ? " 'lazuli volume snapshot " + name + "' takes a new one." : ""));
        }
        try {
            if (target == null) {
                list(volume);
            } else if (toOutput) {
                print(volume);
            } else {
                save(volume);
            }
        } catch (AdminException e) {
            String mount = volume.path() + "/";
            throw !e.code().equals("PathNotFound") || !path.startsWith(mount) ? e : e.withMessage(
                    e.getMessage() + "; paths begin inside " + mount + ", so try '" + path.substring(mount.length()) + "'");
        } catch (IOException e) {
            throw new CliException("not all was fetched: " + reason(e));
        }
    }

    /** A young head may be replaced before its files are read. */
    private VolumeApi.Snapshot lastingSnapshot(VolumeApi.Summary volume) {
        VolumeApi.Snapshot newest = volume.newest();
        return !newest.cause().equals("head") || newest.ageMillis() >= LASTING_HEAD_MILLIS ? newest
                : show(volume).value().snapshots().reversed().stream()
                        .filter(one -> !one.cause().equals("head") && !one.cause().equals("stranded")).findFirst().orElse(newest);
    }

    private void list(VolumeApi.Summary volume) {
        List<Reply<VolumeApi.Entry>> entries = client()
                .pages(VolumeApi.BROWSE, marker -> browse(volume, number, path, marker, null), VolumeApi.Listing::nextMarker)
                .stream().flatMap(page -> page.elements(VolumeApi.Listing::entries, "entries").stream()).toList();
        report(result(volume).putPOJO("entries", entries), VolumeText.files(Reply.values(entries)));
        if (!json && entries.size() == 1 && entries.getFirst().value().type().equals("file")) {
            console().note("'--to -' prints a file, and '--to .' saves it.");
        }
    }

    private void print(VolumeApi.Summary volume) throws IOException {
        if (console().isTerminal() && !typeIn(volume).equals("file")) {
            throw new CliException("a tar is not written to a terminal; redirect the output, or give --to a directory");
        }
        try (InputStream content = open(volume, false)) {
            console().printBytes(content);
        }
        if (console().hasLostOutput()) {
            throw new IOException("standard output has not taken all of it");
        }
    }

    private void save(VolumeApi.Summary volume) throws IOException {
        boolean intoDirectory = Files.isDirectory(target) || typeIn(volume).equals("directory");
        console().progress("Fetching from " + volume.fullName());
        try (InputStream tar = open(volume, true)) {
            TarExtractor extractor = new TarExtractor(tar, force, pipe -> warn(List.of("the pipe " + pipe + " is left out")));
            if (intoDirectory) {
                extractor.extractInto(target);
            } else {
                extractor.extractAs(target);
            }
            if (extractor.hasLeftOutAttributes()) {
                warn(List.of("extended attributes and ACLs are left out; to keep them, fetch a directory with '--to -' and"
                        + " unpack it with 'tar --xattrs --acls -x'"));
            }
        }
        report(result(volume).put("to", target.toString()), "Fetched " + (path.isEmpty() ? "" : path + " of ") + "snapshot "
                + number + " of " + volume.fullName() + " to " + target + (target.toString().endsWith(".") ? "" : "."));
    }

    private String typeIn(VolumeApi.Summary volume) {
        return client().call(VolumeApi.BROWSE, browse(volume, number, path, null, 1)).type();
    }

    private InputStream open(VolumeApi.Summary volume, boolean asTar) {
        return client().open(VolumeApi.DOWNLOAD,
                new VolumeApi.Fetch(volume.deployment(), volume.role(), volume.index(), volume.name(), number, path, asTar));
    }

    private ObjectNode result(VolumeApi.Summary volume) {
        return ApiJson.object().put("volume", volume.fullName()).put("snapshot", number).put("path", path);
    }
}
