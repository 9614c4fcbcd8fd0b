package io.lazuli.cli.sync;

import io.lazuli.sync.Question;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lazuli sync}. Each folder has a thread of its own, and goes on when another one stops. */
@Command(name = "sync", description = {
    "Keeps a folder and a container the same, for as long as it runs.",
    "Write ./status for a folder that is named like a command."},
        subcommands = {
            SyncStatusCommand.class, AnswerCommand.class, RestoreFilesCommand.class, ShareCommand.class, UnitCommand.class,
            ForgetCommand.class})
public final class SyncCommand extends FolderCommand {

    /** After a signal. What is not finished then goes on at the next start. */
    private static final Duration STOP_TIME = Duration.ofSeconds(10);

    @Mixin
    private SyncArguments arguments;

    @Option(names = "--once", description = "End when nothing is left to do.")
    private boolean once;

    @Option(names = "--dry-run", description = "Tell what --once would do, and change nothing.")
    private boolean dryRun;

    @Option(names = "--answer", paramLabel = "delete|merge|restored",
            description = "Answer the question that has stopped the last run.")
    private Question.Answer answer;

    @Option(names = "--wait-for-answers", description = "At a question, wait for 'lazuli sync answer' and go on.")
    private boolean waits;

    @Option(names = "--json", description = "Print each event as a line of JSON.")
    private boolean json;

    @Override
    int run() {
        if (dryRun && answer != null || waits && (once || dryRun)) {
            throw misunderstood("--dry-run takes no --answer, and only a run that goes on takes --wait-for-answers");
        }
        List<Folder> all = arguments.folders(this);
        FolderRun.Mode mode = dryRun ? FolderRun.Mode.DRY : once ? FolderRun.Mode.ONCE
                : waits ? FolderRun.Mode.SERVICE : FolderRun.Mode.WATCH;
        CountDownLatch ended = new CountDownLatch(all.size());
        List<FolderRun> runs = all.stream().map(folder -> new FolderRun(
                this, folder, arguments, mode, new SyncPrinter(this, folder.path(), all.size() > 1, json, dryRun))).toList();
        Thread hook = new Thread(() -> stop(runs, ended), "stop-sync");
        Runtime.getRuntime().addShutdownHook(hook);
        runs.forEach(run -> Thread.ofPlatform().daemon().name("sync-folder").start(() -> {
            try {
                run.run(Optional.ofNullable(answer));
            } finally {
                ended.countDown();
            }
        }));
        try {
            ended.await();
        } catch (InterruptedException e) {
            stop(runs, ended);
            Thread.currentThread().interrupt();
        }
        if (hook.getState() == Thread.State.NEW) {
            Runtime.getRuntime().removeShutdownHook(hook);
        }
        return runs.stream().map(FolderRun::outcome).max(Outcome::compareTo).orElseThrow().exitStatus();
    }

    private void stop(List<FolderRun> runs, CountDownLatch ended) {
        runs.forEach(FolderRun::stop);
        try {
            if (!ended.await(STOP_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
                console().note("lazuli: a transfer was broken off; it goes on at the next start");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
