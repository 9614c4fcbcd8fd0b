package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.customers.Customers;
import io.lazuli.samples.teamsite.customers.Likeness;
import io.lazuli.samples.teamsite.lists.Cells;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.Lists;
import io.lazuli.samples.teamsite.lists.RowQuery;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.lists.Values;
import io.lazuli.samples.teamsite.lists.Views;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the people, files and rows that a file names, each once. A company that does not exist gets a negative id for now. */
final class Names {
    static final int BATCH_SIZE = 1_000;

    /** Each takes a query. */
    private static final int MAX_PEOPLE = 1_000;

    /** A stored value, or why there is none. */
    private record Found(String value, Refusal refusal) {
        static Found of(Supplier<String> search) {
            try {
                return new Found(search.get(), null);
            } catch (Refusal e) {
                return new Found("", e);
            }
        }
    }

    private final Cells cells;
    private final Views views;
    private final Site site;
    private final Optional<TeamList> companies;
    private final Map<Long, Map<String, Found>> found = new HashMap<>();
    private final Map<String, String> newIdsByKey = new HashMap<>();
    private final Map<String, String> newNamesById = new HashMap<>();

    Names(Cells cells, Views views, Lists lists, Table table, Mapping mapping) {
        this.cells = cells;
        this.views = views;
        site = mapping.list().site();
        companies = lists.of(site).stream().filter(list -> list.purpose().equals(Customers.COMPANIES)).findFirst();
        mapping.feeds().forEach(feed -> feed.column()
                .filter(column -> column.type().isItem() || column.type() == ColumnType.PERSON)
                .ifPresent(column -> found.put(column.id(), find(column,
                        table.values(feed.index()).stream().map(cell -> Typed.oneLine(cell.text())).distinct().toList()))));
    }

    /** As {@link Cells#parse}, but without a query. */
    String parse(Column column, String text) {
        if (!found.containsKey(column.id())) {
            return cells.parse(site, column, text);
        }
        Found result = found.get(column.id()).get(Typed.oneLine(text));
        if (result.refusal() != null) {
            throw result.refusal();
        }
        return result.value();
    }

    private Map<String, Found> find(Column column, List<String> texts) {
        Map<String, Found> results = new HashMap<>();
        if (column.type() == ColumnType.PERSON) {
            Sheet.require(texts.size(), MAX_PEOPLE, "different people in “" + column.name() + "”");
            texts.forEach(text -> results.put(text, Found.of(() -> cells.parse(site, column, text))));
            return results;
        }
        List<String> unknown = new ArrayList<>();
        for (int start = 0; start < texts.size(); start += BATCH_SIZE) {
            List<String> batch = texts.subList(start, Math.min(texts.size(), start + BATCH_SIZE));
            Map<String, List<Long>> ids = cells.itemsNamed(site, column, batch, false);
            batch.forEach(text -> results.put(text, Found.of(() -> Cells.onlyItem(column, text, ids.get(text)))));
            batch.stream().filter(text -> ids.get(text).isEmpty() && !text.isEmpty() && !Cells.hasId(text))
                    .forEach(unknown::add);
        }
        if (!unknown.isEmpty() && isCompany(column)) {
            Map<String, List<Long>> alike = companiesLike(unknown);
            unknown.forEach(name -> results.put(name, Found.of(() -> alike.containsKey(Likeness.company(name))
                    ? Cells.onlyItem(column, name, alike.get(Likeness.company(name))) : newCompany(column, name))));
        }
        return results;
    }

    private boolean isCompany(Column column) {
        return companies.filter(list -> list.id() == column.targetListId()).isPresent();
    }

    private Map<String, List<Long>> companiesLike(List<String> names) {
        TeamList list = companies.orElseThrow();
        Set<String> wanted = names.stream().map(Likeness::company).collect(Collectors.toSet());
        Map<String, List<Long>> alike = new HashMap<>();
        views.forEachBatch(RowQuery.all(list), rows -> rows.forEach(row -> {
            String key = Likeness.company(row.value(list.title()));
            if (wanted.contains(key)) {
                alike.computeIfAbsent(key, any -> new ArrayList<>()).add(row.id());
            }
        }));
        return alike;
    }

    private String newCompany(Column column, String name) {
        Typed.text(name, column.name(), Values.MAX_TEXT_LENGTH);
        companies.orElseThrow().columns().stream().skip(1).filter(Column::required).findFirst().ifPresent(required -> {
            throw Refusal.invalid("The company “" + name + "” does not exist, and a new one needs “" + required.name() + "”.");
        });
        String id = newIdsByKey.computeIfAbsent(Likeness.company(name), key -> Integer.toString(-1 - newIdsByKey.size()));
        newNamesById.putIfAbsent(id, name);
        return id;
    }

    /** The name, if the value stands for a company that is still to be made. */
    Optional<String> newCompanyIn(Column column, String value) {
        return isCompany(column) ? Optional.ofNullable(newNamesById.get(value)) : Optional.empty();
    }

    Optional<TeamList> companies() {
        return companies;
    }
}
