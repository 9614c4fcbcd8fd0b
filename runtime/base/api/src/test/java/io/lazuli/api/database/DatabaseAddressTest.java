package io.lazuli.api.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.api.ApiJson;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DatabaseAddressTest {

    @Test
    void peopleGetTheNameOfTheVirtualAddressAndProgramsKeepTheNode() {
        DatabaseApi.Login login = login("edge.example.org");
        assertEquals("postgresql://u:p@192.0.2.1:10032/shop?sslmode=require", login.url());
        assertEquals("postgresql://u:p@edge.example.org:10032/shop?sslmode=require", login.forPeople().url());
        assertEquals("postgresql://u:p@edge.example.org:10033/shop?sslmode=require", login.publicReadUrl());
    }

    @Test
    void withoutAVirtualAddressALoginHasNoPublicFields() {
        assertFalse(new String(ApiJson.write(login(null)), StandardCharsets.UTF_8).contains("public"));
    }

    private static DatabaseApi.Login login(String publicHost) {
        return DatabaseApi.Login.of("shop", "u", "p", 1,
                new DatabaseApi.Address("192.0.2.1", 10_032, 10_033, "required", publicHost));
    }
}
