package io.lazuli.samples.teamsite.lists;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.items.Items;
import io.lazuli.samples.teamsite.people.People;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Between what people type or read and what a cell stores. */
@Service
public final class Cells {

    private static final int MAX_SUGGESTIONS = 20;
    /** How {@link Labels#typed} names a row or a file. */
    private static final Pattern WITH_ID = Pattern.compile(".*\\(#(\\d{1,18})\\)");

    private final Db db;
    private final People people;
    private final Items items;

    public Cells(Db db, People people, Items items) {
        this.db = db;
        this.people = people;
        this.items = items;
    }

    /**
     * Gives the stored form of a value, which is empty for an empty text. Numbers and dates come as browsers send them. A person
     * is named by login, name or mail address, a row by its title, and a file by its name or path.
     *
     * @throws Refusal that names the column and the cause
     */
    public String parse(Site site, Column column, String typed) {
        String text = column.type() == ColumnType.LONG_TEXT ? Typed.clean(typed) : Typed.oneLine(typed);
        try {
            return text.isEmpty() ? "" : switch (column.type()) {
                case TEXT -> Typed.text(text, column.name(), Values.MAX_TEXT_LENGTH);
                case LONG_TEXT -> Typed.text(text, column.name(), Values.MAX_LONG_TEXT_LENGTH);
                case NUMBER, MONEY -> Values.number(column, text);
                case DATE -> Values.date(column, text);
                case CHOICE -> Values.choice(column, text);
                case PERSON -> only(column, text, "member of this site", people.named(site.id(), text)).id();
                case FILE -> Long.toString(only(column, text, "file in the library", itemsNamed(site, column, text)));
                case REFERENCE -> Long.toString(only(column, text, "row of its list", itemsNamed(site, column, text)));
            };
        } catch (Refusal e) {
            throw e.at(column.field());
        }
    }

    private static <T> T only(Column column, String text, String noun, List<T> found) {
        if (found.size() != 1) {
            throw Values.wrong(column, text, (found.isEmpty() ? "is no " : "fits more than one ") + noun);
        }
        return found.getFirst();
    }

    private List<Long> itemsNamed(Site site, Column column, String text) {
        Matcher withId = WITH_ID.matcher(text);
        List<Long> byId = !withId.matches() ? List.of()
                : db.sql("select i.id " + candidates(column) + " and i.id = ?", site.id(), Long.parseLong(withId.group(1)))
                        .query(Long.class).list();
        if (!byId.isEmpty()) {
            return byId;
        }
        int nameStart = column.type() == ColumnType.FILE ? text.lastIndexOf('/') + 1 : 0;
        String title = text.substring(nameStart);
        List<Item> alike = db.sql("select i.id, i.site_id, i.kind, i.title, i.place, i.deleted " + candidates(column)
                + " and i.sort_key = ? and (? or i.place = ?) order by i.title = ? desc limit 2",
                site.id(), Words.sortKey(title), nameStart == 0, text.substring(0, nameStart).replaceFirst("^/", ""), title)
                .query(Item.class).list().stream().filter(item -> Words.fold(item.title()).equals(Words.fold(title))).toList();
        List<Item> exact = alike.stream().filter(item -> item.title().equals(title)).toList();
        return (exact.isEmpty() ? alike : exact).stream().map(Item::id).toList();
    }

    /** What a column of files or references can hold, as its field takes it. */
    List<String> suggest(Site site, Column column, String typed) {
        return db.sql("select i.id, i.site_id, i.kind, i.title, i.place, i.deleted " + candidates(column)
                + " and strpos(i.folded_title, ?) > 0 order by i.sort_key limit ?",
                site.id(), Words.fold(Typed.oneLine(typed)), MAX_SUGGESTIONS).query(Item.class).list().stream()
                .map(Labels::typed).toList();
    }

    private static String candidates(Column column) {
        return "from items i where i.site_id = ? and not i.deleted and " + (column.type() == ColumnType.FILE
                ? "i.kind = 'DOCUMENT'"
                : "exists (select from list_rows r where r.id = i.id and r.list_id = " + column.targetListId() + ")");
    }

    /** Looks up the names of all people, rows and files in these cells. */
    public Labels labels(TeamList list, Collection<Map<Long, String>> rows) {
        Set<String> personIds = new HashSet<>();
        Set<Long> itemIds = new HashSet<>();
        for (Column column : list.columns()) {
            Stream<String> values = rows.stream().map(cells -> cells.getOrDefault(column.id(), "")).filter(any -> !any.isEmpty());
            if (column.type() == ColumnType.PERSON) {
                values.forEach(personIds::add);
            } else if (column.type().isItem()) {
                values.map(Long::valueOf).forEach(itemIds::add);
            }
        }
        return new Labels(list.site(), people.byId(personIds), items.byId(list.site().id(), itemIds));
    }
}
