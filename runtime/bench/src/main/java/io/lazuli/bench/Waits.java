package io.lazuli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs the trials of what people wait for, with one distribution or with two in turns. A trial that fails ends no other. */
final class Waits {

    private static final int PORTS_PER_SIDE = 1_000;

    enum Kind {
        STATUS, DEV, FIRST_UP, CLONE, UP, UPDATE, WAR, DOCUMENTS, SYNC, REQUESTS, BLOBS, ENTITIES, RESTORE, IDLE
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private final List<Path> distributions;
    private final Path directory;
    private final int portOffset;
    private final WaitSide.Options options;
    private final List<WaitSide> sides = new CopyOnWriteArrayList<>();

    /** @param distributions the one to measure, and perhaps one to compare it with */
    Waits(List<Path> distributions, Path directory, int portOffset, WaitSide.Options options) {
        this.distributions = distributions;
        this.directory = directory;
        this.portOffset = portOffset;
        this.options = options;
    }

    private static WaitTrial trial(Kind kind, WaitSide side) {
        return switch (kind) {
            case STATUS -> new StatusWait(side);
            case DEV -> new DevWait(side);
            case FIRST_UP -> new FirstUpWait(side);
            case CLONE -> new CloneWait(side);
            case UP -> new UpWait(side);
            case UPDATE -> new UpdateWait(side);
            case WAR -> new WarWait(side);
            case DOCUMENTS -> new DocumentsWait(side);
            case SYNC -> new SyncWait(side);
            case REQUESTS -> new RequestsWait(side);
            case BLOBS -> new BlobsWait(side);
            case ENTITIES -> new EntityWait(side);
            case RESTORE -> new RestoreWait(side);
            case IDLE -> new IdleWait(side);
        };
    }

    /** Prints the table. Returns false if a trial of the first distribution has failed. An older one may lack a feature. */
    boolean measure(Collection<Kind> kinds) throws IOException, InterruptedException {
        WaitTable table = new WaitTable(distributions.size() > 1);
        boolean passed = true;
        for (Kind kind : kinds) {
            List<Run> runs = run(kind);
            if (runs.getFirst().failed) {
                table.addFailure(kind.name().toLowerCase(Locale.ROOT));
                passed = false;
            } else {
                table.add(runs.getFirst().figures, runs.getLast().failed ? List.of() : runs.getLast().figures);
            }
        }
        System.out.println(table + "\n");
        return passed;
    }

    private List<Run> run(Kind kind) throws IOException, InterruptedException {
        List<Run> runs = new ArrayList<>();
        for (Path distribution : distributions) {
            Path own = Files.createDirectory(directory.resolve(kind.name().toLowerCase(Locale.ROOT) + "-" + runs.size()));
            WaitSide side = new WaitSide(distribution, own, portOffset + runs.size() * PORTS_PER_SIDE, options);
            sides.add(side);
            runs.add(new Run(side, trial(kind, side)));
        }
        for (Run run : runs) {
            run.attempt(run.trial::prepare);
        }
        int rounds = runs.getFirst().trial.rounds(options.rounds().count());
        for (int round = 0; round < rounds && !runs.getFirst().failed; round++) {
            for (Run run : round % 2 == 0 ? runs : runs.reversed()) {
                run.attempt(run::round);
            }
        }
        end();
        return runs;
    }

    /** Ends the processes of the trial that runs. Any thread may call this. */
    synchronized void end() throws IOException, InterruptedException {
        while (!sides.isEmpty()) {
            sides.removeLast().end();
        }
    }

    /** A trial of one distribution, with its figures so far. */
    private static final class Run {

        private final WaitSide side;
        private final WaitTrial trial;
        private final List<WaitFigure> figures = new ArrayList<>();
        private boolean failed;

        Run(WaitSide side, WaitTrial trial) {
            this.side = side;
            this.trial = trial;
        }

        void round() throws IOException, InterruptedException {
            for (WaitFigure figure : trial.round()) {
                System.err.println(side.distribution + ": " + figure.row() + ": " + figure.text());
                figures.add(figure);
            }
        }

        void attempt(Step step) throws IOException, InterruptedException {
            if (failed) {
                return;
            }
            try {
                step.run();
            } catch (IOException | RuntimeException e) {
                failed = true;
                System.err.println(side.distribution + ": the trial has failed");
                e.printStackTrace(System.err);
                side.end();
            }
        }
    }
}
