package io.lazuli.samples.teamsite.customers;

import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.Lists;
import io.lazuli.samples.teamsite.lists.Operator;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.lists.ViewSpec;
import io.lazuli.samples.teamsite.lists.Views;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** The ready-made lists for customers. They are ordinary lists, which the site knows by their purposes. */
@Service
public final class Customers {
    public static final String COMPANIES = "companies";
    public static final String CONTACTS = "contacts";
    static final String DEALS = "deals";
    static final String TASKS = "tasks";

    static final String COMPANY = "company";
    static final String CONTACT = "contact";
    static final String WEBSITE = "website";
    static final String STAGE = "stage";
    static final String DUE = "due";
    static final String PERSON = "person";

    private final Lists lists;
    private final Views views;

    public Customers(Lists lists, Views views) {
        this.lists = lists;
        this.views = views;
    }

    /** Whether the site has all four lists. */
    public boolean areIn(Site site) {
        return lists.names(site).stream().map(Lists.Name::purpose).collect(Collectors.toSet())
                .containsAll(List.of(COMPANIES, CONTACTS, DEALS, TASKS));
    }

    /** Adds those of the lists that the site lacks. Call it in a transaction. Returns the address of the companies. */
    String addTo(Site site, String currency) {
        TeamList companies = find(site, COMPANIES).orElseGet(() -> create(site, "Companies", COMPANIES, List.of(
                Field.NAME.column(), Column.draft("Website", ColumnType.TEXT).withPurpose(WEBSITE), Field.MAIL.column(),
                Field.PHONE.column(), Field.ADDRESS.column(), Column.draft("Owner", ColumnType.PERSON), Field.NOTES.column())));
        Column company = Field.COMPANY.column().withTarget(companies.id());
        TeamList contacts = find(site, CONTACTS).orElseGet(() -> create(site, "Contacts", CONTACTS,
                Stream.of(Field.values()).map(field -> field == Field.COMPANY ? company : field.column()).toList()));
        Column contact = Column.draft("Contact", ColumnType.REFERENCE).withTarget(contacts.id()).withPurpose(CONTACT);
        TeamList deals = find(site, DEALS).orElseGet(() -> addDeals(site, company, contact, currency));
        if (find(site, TASKS).isEmpty()) {
            addTasks(site, company, contact, Column.draft("Deal", ColumnType.REFERENCE).withTarget(deals.id()));
        }
        return companies.url();
    }

    private TeamList addDeals(Site site, Column company, Column contact, String currency) {
        TeamList deals = create(site, "Deals", DEALS, List.of(Column.draft("Deal", ColumnType.TEXT),
                Column.draft("Stage", ColumnType.CHOICE).withPurpose(STAGE)
                        .withChoices(List.of("Lead", "Qualified", "Offer", "Won", "Lost")),
                company, Column.draft("Amount", ColumnType.MONEY).withCurrency(currency),
                Column.draft("Closes", ColumnType.DATE), Column.draft("Owner", ColumnType.PERSON),
                contact, Field.NOTES.column()));
        views.save(deals, "Pipeline", ViewSpec.ALL.asBoard(deals.columnFor(STAGE).orElseThrow().id()));
        return deals;
    }

    private void addTasks(Site site, Column company, Column contact, Column deal) {
        TeamList tasks = create(site, "Tasks", TASKS, List.of(Column.draft("Task", ColumnType.TEXT),
                Column.draft("Due", ColumnType.DATE).withPurpose(DUE),
                Column.draft("Person", ColumnType.PERSON).withPurpose(PERSON),
                Column.draft("Status", ColumnType.CHOICE).withPurpose(Column.STATUS).withChoices(List.of("Open", Column.DONE)),
                company, contact, deal, Field.NOTES.column()));
        ViewSpec open = ViewSpec.ALL.and(tasks.columnFor(Column.STATUS).orElseThrow(), Operator.IS_NOT, Column.DONE)
                .sortedBy(tasks.columnFor(DUE).orElseThrow());
        views.save(tasks, "My open tasks", open.and(tasks.columnFor(PERSON).orElseThrow(), Operator.IS, "me"));
        views.save(tasks, "Due now", open.and(tasks.columnFor(DUE).orElseThrow(), Operator.AT_MOST, "today"));
    }

    /** A list that somebody has made earlier keeps its name. */
    private TeamList create(Site site, String name, String purpose, List<Column> columns) {
        boolean taken = lists.names(site).stream().anyMatch(other -> other.name().equalsIgnoreCase(name));
        return lists.create(site, taken ? name + " (customers)" : name, purpose, columns);
    }

    Optional<TeamList> find(Site site, String purpose) {
        return lists.names(site).stream().filter(name -> name.purpose().equals(purpose)).findFirst()
                .flatMap(name -> lists.find(site, name.id()));
    }
}
