package io.lazuli.cli.sync;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.terminal.Age;
import io.lazuli.sync.SyncStatus;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "status", description = "Shows how synced folders stand, also while sync runs. It does not ask the cloud.")
final class SyncStatusCommand extends FolderCommand {

    @Parameters(arity = "0..*", paramLabel = "DIR", description = "A synced folder, or something in it (default: all).")
    private List<String> given = List.of();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    int run() {
        List<Path> paths = given.isEmpty() ? folders().all().stream().map(Folder::path).toList()
                : given.stream().map(this::pathOf)
                        .map(path -> Folders.status(path).isPresent() ? path : folders().around(path).path()).toList();
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        ArrayNode array = all.putArray("folders");
        List<String> lines = new ArrayList<>();
        for (Path path : paths) {
            Optional<SyncStatus> status = Folders.status(path);
            String state = status.map(SyncStatusCommand::state).orElseGet(() -> folders().isMissing(path) ? "missing" : "new");
            ObjectNode one = array.addObject().put("folder", path.toString()).put("state", state);
            lines.add(oneLine(path + ": " + state.replace('-', ' ')));
            status.ifPresent(present -> {
                describe(present, one);
                describe(present, path, lines);
            });
            if (state.equals("missing")) {
                lines.add("  Mount it, or fetch its files again: " + SyncPrinter.answerCommand(path) + " merge");
            }
        }
        if (json) {
            printJson(all);
        } else {
            console().print(paths.isEmpty() ? "No folder is synced. Begin with 'lazuli sync DIR CONTAINER'."
                    : String.join("\n", lines));
        }
        return 0;
    }

    private static String state(SyncStatus status) {
        if (status.question().isPresent()) {
            return "question";
        }
        if (!status.running()) {
            return "stopped";
        }
        return status.unreachable().isPresent() ? "offline" : status.pending() > 0 || status.lastInSync().isEmpty() ? "syncing"
                : status.problemCount() > 0 ? "problems" : "in-sync";
    }

    private static void describe(SyncStatus status, ObjectNode json) {
        json.put("address", status.address()).put("running", status.running()).put("files", status.files())
                .put("bytes", status.bytes()).put("pending", status.pending()).put("problemCount", status.problemCount())
                .put("lastInSyncAtMillis", status.lastInSync().map(Instant::toEpochMilli).orElse(null))
                .put("unreachable", status.unreachable().orElse(null));
        ArrayNode problems = json.putArray("problems");
        status.problems().forEach(problem -> problems.addObject().put("path", problem.path()).put("reason", problem.reason()));
        status.question().ifPresent(question -> SyncPrinter.describe(question, json.putObject("question")));
    }

    private static void describe(SyncStatus status, Path folder, List<String> lines) {
        String last = status.lastInSync()
                .map(time -> "; last in sync " + Age.of(System.currentTimeMillis() - time.toEpochMilli()) + " ago").orElse("");
        lines.add(oneLine("  " + status.address() + ": " + SyncPrinter.files(status)
                + (status.pending() == 0 ? "" : "; " + status.pending() + " waiting") + last));
        status.unreachable().ifPresent(why -> lines.add(oneLine("  " + why)));
        status.problems().forEach(problem -> lines.add(oneLine("  not synced: " + problem.path() + ": " + problem.reason())));
        if (status.problemCount() > status.problems().size()) {
            lines.add("  and " + (status.problemCount() - status.problems().size()) + " more");
        }
        status.question().ifPresent(question -> {
            lines.add(oneLine("  " + question.text()));
            lines.add(SyncPrinter.choices(question, SyncPrinter.answerCommand(folder)));
        });
    }
}
