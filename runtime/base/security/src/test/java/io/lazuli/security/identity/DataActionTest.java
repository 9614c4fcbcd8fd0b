package io.lazuli.security.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataActionTest {

    @ParameterizedTest
    @CsvSource(nullValues = "any", textBlock = """
            table-data-reader,      account/shop,                 people, true
            table-data-reader,      account/shop,                 '',     true
            table-data-contributor, account/shop/table/people,    PEOPLE, true
            table-data-reader,      account/shop/table/people,    any,    true
            table-data-reader,      account/shop/table/people,    '',     false
            table-data-reader,      account/shop/table/people,    peop,   false
            table-data-reader,      account/shop/table/peop,      people, false
            table-data-reader,      account/shop/table/,          '',     false
            table-data-reader,      account/shop/queue/people,    people, false
            table-data-reader,      account/shopping,             any,    false
            table-data-reader,      account/sho,                  any,    false
            table-data-reader,      project/shop,                 any,    false
            queue-data-contributor, account/shop,                 any,    false
            owner,                  account/shop,                 any,    false
            owner,                  cloud,                        any,    false
            """)
    void aRoleCountsOnlyInItsScope(String role, String scope, String table, boolean allowed) {
        RoleGrant grant = new RoleGrant("user/alice", role, scope, "default", "owner", 1);
        Principal alice = new Principal(Principal.Kind.USER, "1", "alice", "", "", Principal.LOCAL, List.of(), List.of(grant));
        assertEquals(allowed, DataAction.READ_TABLES.on(table).isMetBy(alice, "shop"));
    }

    @Test
    void theHighestRolesAllowAllButWhatNoRoleAllows() {
        for (DataAction action : DataAction.values()) {
            assertEquals(action != DataAction.NONE, action.on("").isMetBy(Principal.platform("shop"), "shop"), action.name());
            assertFalse(action.on(null).isMetBy(Principal.platform("shop"), "other"), action.name());
        }
    }
}
