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
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the people, files and rows that a file names, each once. A company that does not exist gets a negative id for now. */
final class Names {
    static final int BATCH_SIZE = 1_000;

    /** Each takes a query. */
    private static final int MAX_PEOPLE = 1_000;
    private static final int MAX_CANDIDATES = 5;

    /** @param id negative if the company is new too */
    private record Candidate(String id, String name) {}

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

    /**
     * A company of the file that does not exist, while similar ones do.
     *
     * @param candidates their names, by what the field sends for them
     */
    record Question(String field, String name, Map<String, String> candidates) {}

    private final Options options;
    private final Map<String, Question> questions = new LinkedHashMap<>();
    private final List<String> similarPeople = new ArrayList<>();
    private final Cells cells;
    private final Views views;
    private final Site site;
    private final Optional<TeamList> companies;
    private final Map<Long, Map<String, Found>> found = new HashMap<>();
    private final Map<String, String> companyIdsByName = new HashMap<>();
    private final Map<String, String> newNamesById = new HashMap<>();

    Names(Cells cells, Views views, Lists lists, Table table, Mapping mapping, Options options) {
        this.options = options;
        this.cells = cells;
        this.views = views;
        site = mapping.list().site();
        companies = lists.of(site).stream().filter(list -> list.purpose().equals(Customers.COMPANIES)).findFirst();
        mapping.feeds().forEach(feed -> feed.column()
                .filter(column -> column.type().isItem() || column.type() == ColumnType.PERSON)
                .ifPresent(column -> found.put(column.id(), find(column,
                        table.values(feed.index()).stream().map(cell -> Typed.oneLine(cell.written())).distinct().toList()))));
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
            texts.forEach(text -> results.put(text, Found.of(() -> text.isEmpty() ? "" : person(column, text))));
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
            Map<String, Map<String, Candidate>> alike = companiesLike(unknown);
            unknown.forEach(name -> results.put(name, Found.of(() -> company(column, name, alike.get(Likeness.company(name))))));
        }
        return results;
    }

    private String person(Column column, String text) {
        Person person = cells.person(site, column, text);
        if (!person.isExactly(text)) {
            similarPeople.add("“" + column.name() + "” takes a member with a similar name: “" + text + "” becomes "
                    + person.typed() + ".");
        }
        return person.id();
    }

    private boolean isCompany(Column column) {
        return companies.filter(list -> list.id() == column.targetListId()).isPresent();
    }

    /** For what similar names share, the candidates by what a field sends for them. */
    private Map<String, Map<String, Candidate>> companiesLike(List<String> names) {
        TeamList list = companies.orElseThrow();
        Map<String, Map<String, Candidate>> alike = new HashMap<>();
        names.forEach(name -> alike.putIfAbsent(Likeness.company(name), new LinkedHashMap<>()));
        views.forEachBatch(RowQuery.all(list), rows -> rows.forEach(row -> {
            Map<String, Candidate> candidates = alike.get(Likeness.company(row.value(list.title())));
            if (candidates != null && candidates.size() < MAX_CANDIDATES) {
                candidates.put(Long.toString(row.id()), new Candidate(Long.toString(row.id()), row.value(list.title())));
            }
        }));
        return alike;
    }

    /** It is a new company, unless the person has chosen a similar one. */
    private String company(Column column, String name, Map<String, Candidate> candidates) {
        String exact = Likeness.exact(name);
        if (!companyIdsByName.containsKey(exact)) {
            String field = "company" + Long.toHexString(ImportPlanner.digest(exact));
            if (!candidates.isEmpty()) {
                Map<String, String> labels = new LinkedHashMap<>();
                candidates.forEach((value, one) -> labels.put(value, one.name() + (one.id().startsWith("-") ? " (new)" : "")));
                questions.put(field, new Question(field, name, labels));
            }
            Optional<String> answer = options.text(field);
            if (answer.isPresent() && !candidates.containsKey(answer.get())) {
                throw Values.wrong(column, name, "was to become a company that is no longer offered. Choose again");
            }
            String id = answer.isPresent() ? candidates.get(answer.get()).id() : newCompany(column, name);
            if (answer.isEmpty() && candidates.size() < MAX_CANDIDATES) {
                candidates.put(field, new Candidate(id, name));
            }
            companyIdsByName.put(exact, id);
        }
        return companyIdsByName.get(exact);
    }

    private String newCompany(Column column, String name) {
        Typed.text(name, column.name(), Values.MAX_TEXT_LENGTH);
        companies.orElseThrow().columns().stream().skip(1).filter(Column::required).findFirst().ifPresent(required -> {
            throw Refusal.invalid("The company “" + name + "” does not exist, and a new one needs “" + required.name() + "”.");
        });
        String id = Integer.toString(-1 - newNamesById.size());
        newNamesById.put(id, name);
        return id;
    }

    /** The name, if the value stands for a company that is still to be made. */
    Optional<String> newCompanyIn(Column column, String value) {
        return isCompany(column) ? Optional.ofNullable(newNamesById.get(value)) : Optional.empty();
    }

    /** A sentence for each name that fits a member only without its accents. A person must agree to these. */
    List<String> similarPeople() {
        return List.copyOf(similarPeople);
    }

    List<Question> questions() {
        return List.copyOf(questions.values());
    }

    Optional<TeamList> companies() {
        return companies;
    }
}
