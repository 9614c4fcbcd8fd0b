package io.lazuli.samples.teamsite.customers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class LikenessTest {
    /** Whether two rows with these values in one column are duplicates. Their names differ, unless that is the column. */
    private static boolean alike(String listPurpose, String columnPurpose, String one, String other) {
        TeamList list = list(listPurpose, columnPurpose);
        BiFunction<String, String, List<Likeness.Key>> keys = (name, value) ->
                Likeness.keys(list, columnPurpose.equals("name") ? Map.of(1L, value) : Map.of(1L, name, 2L, value));
        return !Collections.disjoint(keys.apply("One", one), keys.apply("Other", other));
    }

    private static TeamList list(String listPurpose, String columnPurpose) {
        return new TeamList(1, null, "List", listPurpose, List.of(
                new Column(1, "Name", ColumnType.TEXT, true, List.of(), "", 0, "name"),
                new Column(2, "Other", ColumnType.TEXT, false, List.of(), "", 0, columnPurpose)));
    }

    private static List<Likeness.Key> keysWith(String columnPurpose, String number) {
        return Likeness.keys(list("contacts", columnPurpose), Map.of(1L, "Ada", 2L, number));
    }

    @Test
    void aCompanyIsKnownByItsNameWithoutLegalFormOrByItsDomain() {
        assertTrue(alike("companies", "name", "Müller GmbH & Co. KG", "MUELLER"));
        assertTrue(alike("companies", "name", "Acme, Inc.", "Acme S.A."));
        assertFalse(alike("companies", "name", "Acme Tools Ltd", "Acme Ltd"));
        assertFalse(alike("companies", "name", "AG", "SE"));
        assertTrue(alike("companies", "website", "https://www.Acme.example/a?b", "acme.example"));
        assertFalse(alike("companies", "website", "facebook.com/acme", "facebook.com/other"));
        assertFalse(alike("companies", "website", "none", "none"));
    }

    @Test
    void aContactIsKnownByMailPhoneOrName() {
        assertTrue(alike("contacts", "mail", "Ada <ADA@example.org>", "x@example.org; ada@example.org"));
        assertFalse(alike("contacts", "mail", "unknown", "unknown"));
        assertFalse(alike("contacts", "phone", "030 123456", "030 123456"));
        assertEquals(keysWith("phone", "+49 (0)30 123456"), keysWith("phone", "030 / 12 34 56"));
        assertEquals(keysWith("mobile", "001 555 010 0123"), keysWith("phone", "(555) 010-0123"));
        assertNotEquals(keysWith("mobile", "0171 1234567"), keysWith("mobile", "0151 1234567"));
        assertEquals(keysWith("phone", ""), keysWith("phone", "0000000000"));
        assertTrue(alike("contacts", "name", "Lovelace, Ada", "ada lovelace"));
        assertFalse(alike("contacts", "company", "7", "7"));
    }
}
