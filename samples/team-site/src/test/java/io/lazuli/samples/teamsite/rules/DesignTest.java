package io.lazuli.samples.teamsite.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.items.ItemEvents;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.Labels;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/** From the designer's form to a rule, its sentence, and the changes that start it. */
class DesignTest {

    private static final Site SITE = new Site(1, "sales", "Sales");
    private static final Person BOB = new Person("b", "bob", "Bob Baker", "", List.of());
    private static final Column TITLE = new Column(1, "Title", ColumnType.TEXT, true, List.of(), "", 0, "");
    private static final Column SUM = new Column(2, "Sum", ColumnType.MONEY, false, List.of(), "EUR", 0, "");
    private static final Column BOSS = new Column(3, "Boss", ColumnType.PERSON, false, List.of(), "", 0, "");
    private static final Column PAID = new Column(4, "Paid", ColumnType.DATE, false, List.of(), "", 0, "");
    private static final TeamList LIST = new TeamList(7, SITE, "Expenses", "", List.of(TITLE, SUM, BOSS, PAID));
    private static final Labels LABELS = new Labels(SITE, Map.of(BOB.id(), BOB), Map.of());
    private static final ItemEvents.Event ADDED = new ItemEvents.Event(1, ItemEvents.Kind.ADDED, Map.of(), Map.of());

    private static final String LARGE = "&column=2&operator=AT_LEAST&value=100";
    private static final String NOTIFY = "&action=notify&when=ALWAYS&who=member:b&message=";

    private static String ask(String deadline, String reminder) {
        return "&action=ask&when=ALWAYS&who=column:3&deadline=" + deadline + "&deadlineUnit=DAYS&reminder=" + reminder
                + "&reminderUnit=HOURS";
    }

    private static Design read(Optional<TeamList> list, String fields) {
        MultiValueMap<String, String> form = new LinkedMultiValueMap<>();
        Stream.of(("name=Check&" + fields).split("&")).map(field -> field.split("=", 2))
                .forEach(field -> form.add(field[0], field[1]));
        return new RuleForm(form, list, List.of(Who.AUTHOR, Who.of(BOSS), Who.of(BOB)), (column, typed) -> typed).read();
    }

    private static Design read(String fields) {
        return read(Optional.of(LIST), fields);
    }

    private static boolean firesAtChange(String fields, Map<Long, String> before, Map<Long, String> after) {
        return read(fields + NOTIFY).trigger().firesForRow(LIST, new ItemEvents.Event(1, ItemEvents.Kind.CHANGED, before, after));
    }

    @Test
    void aRuleReadsAsASentenceWithoutTheAddressOfItsWebhook() {
        Design design = read("on=EITHER&watched=2" + LARGE + ask("3", "1") + "&action=set&when=APPROVED&target=4&newValue=Today"
                + "&action=notify&when=NOT_APPROVED&who=author&message=Sorry&action=webhook&when=ALWAYS&address=https://hidden");
        assertEquals("When a row of “Expenses” is added or changed so that Sum is at least €100.00 (and again each time Sum "
                + "changes), ask the person in Boss for approval within 3 days, with a reminder every hour; if approved, set "
                + "Paid to the date of that day; if rejected or at the deadline, notify the person who made the change with "
                + "“Sorry”; in any case, call a webhook.", new Wording(Optional.of(LIST), LABELS).sentence(design));
        assertEquals(design, Json.read(Json.write(design), Design.class));
    }

    @Test
    void aChangeStartsARuleOnlyWhenItsConditionsBecomeTrueOrItsWatchedColumnChanges() {
        assertTrue(firesAtChange("on=CHANGED" + LARGE, Map.of(2L, "99"), Map.of(2L, "100")));
        assertFalse(firesAtChange("on=ADDED" + LARGE, Map.of(2L, "99"), Map.of(2L, "100")));
        assertFalse(firesAtChange("on=EITHER" + LARGE, Map.of(2L, "100"), Map.of(2L, "200")));
        assertTrue(firesAtChange("on=EITHER&watched=2" + LARGE, Map.of(2L, "100"), Map.of(2L, "200")));
        assertFalse(firesAtChange("on=EITHER&watched=2" + LARGE, Map.of(2L, "100"), Map.of(2L, "100", 1L, "x")));
        assertFalse(firesAtChange("on=EITHER&watched=2" + LARGE, Map.of(2L, "100"), Map.of(2L, "5")));
        assertTrue(firesAtChange("on=CHANGED", Map.of(), Map.of(1L, "x")));
        assertFalse(firesAtChange("on=CHANGED&watched=2", Map.of(), Map.of(1L, "x")));
        assertTrue(firesAtChange("on=CHANGED&watched=2", Map.of(2L, "1"), Map.of()));
    }

    @Test
    void aRuleWhoseColumnWasRemovedDoesNotStartAndSaysSo() {
        Design design = read("on=ADDED&column=2&operator=IS_EMPTY" + NOTIFY);
        TeamList without = new TeamList(7, SITE, "Expenses", "", List.of(TITLE));
        assertTrue(design.trigger().firesForRow(LIST, ADDED));
        assertFalse(design.trigger().firesForRow(without, ADDED));
        assertEquals(List.of("A column that this rule needs was removed.", "Bob Baker is no longer a member."),
                new Wording(Optional.of(without), LABELS).faults(design, Set.of()));
    }

    @Test
    void aWebhookHasAnotherIdForAnotherRunActionOrBody() {
        assertEquals(webhookId("a", 1, "approved"), webhookId("a", 1, "approved"));
        assertEquals(4, Stream.of(webhookId("a", 1, "approved"), webhookId("b", 1, "approved"), webhookId("a", 2, "approved"),
                webhookId("a", 1, "rejected")).distinct().count());
    }

    private static String webhookId(String key, int position, String body) {
        return new Run(1, key, 1, 1, 1, null, null, null, null, null, position, null, null, List.of(), body, "").webhookId();
    }

    @Test
    void documentsAreChosenByNameFolderAndType() {
        Design design = read(Optional.empty(), "on=ADDED&folder=/Verträge\\2030&namePart=offer&extensions=*.PDF, .docx" + NOTIFY);
        assertEquals("When a document of the type pdf or docx with “offer” in its name is added in the folder “Verträge/2030/”, "
                + "notify Bob Baker.", new Wording(Optional.empty(), LABELS).sentence(design));
        Map.of("VERTRÄGE/2030/old/Offer 7.Pdf", true, "Verträge/2030/offer.pdf.txt", false, "Verträge/20301/offer.pdf", false,
                "Verträge/2030/bill.docx", false, "offer.pdf", false).forEach((path, fires) -> {
                    Trigger trigger = design.trigger();
                    assertEquals(fires, trigger.firesForDocument(ADDED, path), path);
                    assertEquals(fires, trigger.firesForDocument(ItemEvents.Event.moved(1, "Drafts/offer.pdf"), path), path);
                    assertFalse(trigger.firesForDocument(ItemEvents.Event.moved(1, "Verträge/2030/offer.pdf"), path), path);
                });
    }

    @Test
    void whatCannotWorkIsRefusedWithItsPlaceAndCause() {
        Map.ofEntries(Map.entry("", "Add at least one action."),
                Map.entry(NOTIFY.repeat(11), "A rule can have 10 actions."),
                Map.entry(LARGE.repeat(9) + NOTIFY, "A rule can have 8 conditions."),
                Map.entry("&column=99&operator=IS&value=1", "Condition 1: Choose a column"),
                Map.entry("&column=2&operator=CONTAINS&value=1", "Condition 1: “contains” does not fit"),
                Map.entry(NOTIFY + NOTIFY.replace("ALWAYS", "APPROVED"), "Action 2 depends on an answer"),
                Map.entry(NOTIFY.replace("member:b", "member:eve"), "Action 1: Choose a person who is a member"),
                Map.entry(ask("91", ""), "Action 1: The deadline can be 1 minute to 90 days."),
                Map.entry(ask("-1", ""), "Action 1: The deadline needs a whole number"),
                Map.entry(ask("1", "24"), "Action 1: The first reminder must come before"),
                Map.entry(ask("5", "1"), "Action 1: An approval can have 100 reminders."),
                Map.entry("&action=set&when=ALWAYS&target=1&newValue=", "Action 1: Title is required.")
        ).forEach((fields, start) -> {
            String message = assertThrows(Refusal.class, () -> read("on=ADDED" + fields), fields).getMessage();
            assertTrue(message.startsWith(start), message);
        });
    }
}
