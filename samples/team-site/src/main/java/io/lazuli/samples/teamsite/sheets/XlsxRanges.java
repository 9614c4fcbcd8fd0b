package io.lazuli.samples.teamsite.sheets;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The merged cells and the links of a sheet, which a workbook lists behind the rows. */
final class XlsxRanges {
    /** Ranges may overlap, so their number alone does not bound the work. */
    private static final long MAX_COVERED_CELLS = (long) Sheet.MAX_ROWS * Sheet.MAX_COLUMNS;

    /** Lines count from 1, and columns from 0. */
    record Range(int top, int left, int bottom, int right) {
        private static final Pattern FORM = Pattern.compile("([A-Z]{1,3})(\\d{1,7})(?::([A-Z]{1,3})(\\d{1,7}))?");

        /** @param address such as B2, B2:C3 or C3:B2 */
        static Range of(String address) {
            Matcher found = FORM.matcher(address.replace("$", ""));
            XlsxPackage.require(found.matches());
            int end = found.group(3) == null ? 1 : 3;
            int line = Integer.parseInt(found.group(2));
            int otherLine = Integer.parseInt(found.group(end + 1));
            int column = column(found.group(1));
            int otherColumn = column(found.group(end));
            return new Range(Math.min(line, otherLine), Math.min(column, otherColumn), Math.max(line, otherLine),
                    Math.max(column, otherColumn));
        }

        private static int column(String letters) {
            return letters.chars().reduce(0, (sum, letter) -> sum * 26 + letter - 'A' + 1) - 1;
        }
    }

    private final List<Range> merged = new ArrayList<>();
    private final Map<Range, String> links = new LinkedHashMap<>();
    private final NavigableMap<Integer, List<Cell>> lines = new TreeMap<>();
    private long covered;
    private long linkCharacters;

    void merge(Range range) {
        merged.add(range);
    }

    void link(Range range, String target) {
        links.put(range, target);
    }

    /** A cell that spans rows gives its value to each that has cells of its own. One that spans columns stays in the first. */
    Sheet appliedTo(Sheet sheet) {
        if (merged.isEmpty() && links.isEmpty()) {
            return sheet;
        }
        sheet.lines().forEach(line -> lines.put(line.number(), new ArrayList<>(line.cells())));
        links.forEach((range, target) -> covered(range).forEach(cells -> {
            for (int index = range.left(); index <= Math.min(range.right(), cells.size() - 1); index++) {
                linkCharacters += target.length();
                Sheet.require(linkCharacters, Sheet.MAX_CHARACTERS, "characters in the links of its cells");
                cells.set(index, cells.get(index).withLink(target));
            }
        }));
        int repeated = 0;
        for (Range range : merged) {
            repeated += repeat(range) ? 1 : 0;
        }
        Sheet whole = new Sheet(sheet.source());
        lines.forEach(whole::add);
        whole.note(repeated, "cell", "merged over several rows. Each of these rows gets the value, so a sum counts it in each.");
        return whole;
    }

    private boolean repeat(Range range) {
        List<Cell> first = lines.getOrDefault(range.top(), List.of());
        int index = range.left();
        boolean any = false;
        if (index < first.size() && !first.get(index).isEmpty()) {
            for (List<Cell> cells : covered(range)) {
                cells.addAll(Collections.nCopies(Math.max(0, index + 1 - cells.size()), Cell.EMPTY));
                if (cells.get(index).isEmpty()) {
                    cells.set(index, first.get(index));
                    any = true;
                }
            }
        }
        return any;
    }

    private List<List<Cell>> covered(Range range) {
        List<List<Cell>> found = List.copyOf(lines.subMap(range.top(), true, range.bottom(), true).values());
        covered += (long) found.size() * Math.clamp(range.right() - range.left() + 1L, 1, Sheet.MAX_COLUMNS);
        Sheet.require(covered, MAX_COVERED_CELLS, "cells that are merged or have a link");
        return found;
    }
}
