package io.lazuli.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The medians of the waits in Markdown. Beside another distribution, it marks the rows that have become slower. */
final class WaitTable {

    /** Medians of the same distribution differ by about this share. */
    private static final double TOLERANCE = 0.1;

    private final boolean compares;
    private final List<String> lines = new ArrayList<>();

    WaitTable(boolean compares) {
        this.compares = compares;
        lines.add("| What | Figure |" + (compares ? " Beside | Ratio |" : ""));
        lines.add("|---|---|" + (compares ? "---|---|" : ""));
    }

    /** Adds the rows of a trial, given the figures of all its rounds. The other distribution may lack rows. */
    void add(List<WaitFigure> own, List<WaitFigure> beside) {
        for (String row : own.stream().map(WaitFigure::row).distinct().toList()) {
            WaitFigure figure = median(own, row).orElseThrow();
            addLine(row, figure.text(), median(beside, row).map(other -> comparison(figure, other)));
        }
    }

    void addFailure(String trial) {
        addLine(trial, "**failed**", Optional.empty());
    }

    private void addLine(String row, String figure, Optional<String> comparison) {
        lines.add("| " + row + " | " + figure + " |" + (compares ? " " + comparison.orElse("n/a | n/a") + " |" : ""));
    }

    private static String comparison(WaitFigure own, WaitFigure other) {
        return String.format(Locale.ROOT, "%s | %.2f%s", other.text(), own.value() / other.value(),
                own.isSlowerThan(other, TOLERANCE) ? " **slower**" : "");
    }

    private static Optional<WaitFigure> median(List<WaitFigure> figures, String row) {
        List<WaitFigure> sorted = figures.stream().filter(figure -> figure.row().equals(row))
                .sorted(Comparator.comparingDouble(WaitFigure::value)).toList();
        if (sorted.isEmpty()) {
            return Optional.empty();
        }
        double middle = (sorted.get((sorted.size() - 1) / 2).value() + sorted.get(sorted.size() / 2).value()) / 2;
        return Optional.of(new WaitFigure(row, middle, sorted.getFirst().unit()));
    }

    @Override
    public String toString() {
        return String.join("\n", lines);
    }
}
