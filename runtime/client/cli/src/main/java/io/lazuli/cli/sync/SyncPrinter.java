package io.lazuli.cli.sync;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.sync.Question;
import io.lazuli.sync.SyncEvent;
import io.lazuli.sync.SyncStatus;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints the events of one folder, as text or as lines of JSON. */
final class SyncPrinter {

    private final FolderCommand command;
    private final Path folder;
    private final String label;
    private final boolean json;
    private final boolean dryRun;
    private boolean hasBeenIdle;

    /** @param named whether each line names the folder */
    SyncPrinter(FolderCommand command, Path folder, boolean named, boolean json, boolean dryRun) {
        this.command = command;
        this.folder = folder;
        this.label = named ? folder + ": " : "";
        this.json = json;
        this.dryRun = dryRun;
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    void event(SyncEvent event) {
        if (json) {
            command.printJsonLine(line(word(event.kind())).put("path", event.path()).put("detail", event.detail())
                    .put("bytes", event.bytes()).put("sha256", event.sha256()));
            return;
        }
        String path = event.path();
        switch (event.kind()) {
            case UPLOADED -> did("Uploaded", "upload", path);
            case COPIED -> did("Copied", "copy", event.detail() + " to " + path + " in the cloud");
            case DOWNLOADED -> did("Downloaded", "download", path);
            case DELETED_REMOTE -> did("Deleted", "delete", path + " in the cloud");
            case DELETED_LOCAL -> did("Deleted", "delete", path + " here");
            case RENAMED -> did("Renamed", "rename", event.detail() + " to " + path + " here");
            case CONFLICT -> print(dryRun ? "Would compare both sides of " + path + ", and keep both if they differ"
                    : "Conflict: " + path + " was changed twice; the other one is " + event.detail());
            case PROBLEM -> note("not synced: " + path + ": " + event.detail());
            case NOTICE -> note(event.detail());
            case IDLE -> {
                if (!hasBeenIdle) {
                    print("Nothing is left to do. Watching for changes.");
                }
                hasBeenIdle = true;
            }
        }
    }

    void end(SyncStatus status) {
        if (json) {
            command.printJsonLine(line("done").put("dryRun", dryRun).put("files", status.files()).put("bytes", status.bytes())
                    .put("pending", status.pending()).put("problems", status.problemCount()));
        } else if (dryRun) {
            print("Nothing was changed.");
        } else {
            long left = Math.max(status.problemCount(), status.pending());
            print("In sync: " + files(status) + "." + (left == 0 ? "" : " Not synced: " + left + "; see 'lazuli sync status'."));
        }
    }

    static String files(SyncStatus status) {
        return status.files() + (status.files() == 1 ? " file, " : " files, ") + ByteCount.of(status.bytes());
    }

    /** @param waiting whether this process goes on after an answer */
    void question(Question question, boolean waiting) {
        if (json) {
            ObjectNode line = line("question");
            describe(question, line);
            command.printJsonLine(line);
        }
        note(question.text());
        command.console().note(choices(question, waiting ? answerCommand(folder) : "--answer"));
    }

    static void describe(Question question, ObjectNode json) {
        question.answers().stream().map(SyncPrinter::word)
                .forEach(json.put("kind", word(question.kind())).put("text", question.text()).putArray("answers")::add);
    }

    static String answerCommand(Path folder) {
        return "lazuli sync answer " + FolderCommand.quoted(folder);
    }

    static String choices(Question question, String how) {
        return question.answers().stream().map(answer -> "  " + meaning(answer) + ": " + how + " " + word(answer))
                .collect(Collectors.joining("\n"));
    }

    /** Prompts for one folder at a time. Returns empty if the user declines every answer. */
    Optional<Question.Answer> ask(Question question, Keyboard keyboard) {
        synchronized (SyncPrinter.class) {
            note(question.text());
            return question.answers().stream().filter(answer -> keyboard.confirms(meaning(answer) + "?")).findFirst();
        }
    }

    private static String meaning(Question.Answer answer) {
        return switch (answer) {
            case DELETE -> "Carry out these deletions";
            case MERGE -> "Delete nothing, and give each side what it lacks";
            case RESTORED -> "Delete nothing, and prefer the restored files to newer ones";
        };
    }

    /** Prints a failure in the format of other commands. The messages of some exceptions are only a file's name. */
    void failure(Exception e) {
        String message = e.getMessage() == null || e instanceof FileSystemException ? e.toString() : e.getMessage();
        if (json) {
            ObjectNode error = JsonNodeFactory.instance.objectNode();
            error.putObject("error").put("code", "CommandFailed").put("message", label + message);
            command.console().note(error.toString());
        } else {
            note(message);
        }
    }

    private ObjectNode line(String event) {
        return JsonNodeFactory.instance.objectNode().put("event", event).put("folder", folder.toString());
    }

    private void did(String past, String verb, String what) {
        print((dryRun ? "Would " + verb : past) + " " + what);
    }

    private void print(String text) {
        command.console().print(FolderCommand.oneLine(label + text));
    }

    private void note(String text) {
        command.console().note(FolderCommand.oneLine("lazuli: " + label + text));
    }
}
