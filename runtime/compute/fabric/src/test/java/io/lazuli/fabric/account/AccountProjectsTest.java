package io.lazuli.fabric.account;

import static io.lazuli.fabric.account.AccountSamples.KEY_1;
import static io.lazuli.fabric.account.AccountSamples.KEY_2;
import static io.lazuli.fabric.account.AccountSamples.KEY_3;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.fabric.account.AccountBookState.Decision;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The book's decisions on projects and sealed keys. Each event and state goes through its stored form. */
class AccountProjectsTest {

    private static final FabricDurableSerializer SERIALIZER = new FabricDurableSerializer();
    private static final AccountKey SEALED = new AccountKey("lazuli-sealed:1:AAAA");

    private AccountBookState book = AccountBookState.empty();

    @BeforeEach
    void create() {
        decide(new AccountRequest.Create("photos", KEY_1, KEY_2, "shop", false));
    }

    @Test
    void aRequestThatWasAdmittedInAnotherProjectFindsNoAccount() {
        Optional<String> other = Optional.of("blog");
        for (AccountRequest request : List.of(new AccountRequest.Delete("photos", other),
                new AccountRequest.RollKey("photos", 1, KEY_3, other, Optional.empty()),
                new AccountRequest.SwitchKeys("photos", true, other), new AccountRequest.Move("photos", "blog", other))) {
            assertEquals(FabricErrorCode.ACCOUNT_NOT_FOUND, decide(request).refusal().orElseThrow().code());
        }
        assertEquals(FabricErrorCode.ACCOUNT_ALREADY_EXISTS,
                decide(new AccountRequest.Create("photos", KEY_1, KEY_2, "blog", false)).refusal().orElseThrow().code());
    }

    @Test
    void aMoveMayBeRepeatedAndOutlastsARoll() {
        AccountRequest move = new AccountRequest.Move("photos", "blog", Optional.of("shop"));
        decide(move);
        assertEquals(Decision.nothing(), decide(move));
        decide(new AccountRequest.RollKey("photos", 1, KEY_3));
        assertEquals("blog", book.accounts().get("photos").project());
    }

    @Test
    void keysStayOffThroughARollAndAMoveUntilTheyAreSwitchedOn() {
        AccountRequest off = new AccountRequest.SwitchKeys("photos", true, Optional.empty());
        decide(off);
        assertEquals(Decision.nothing(), decide(off));
        decide(new AccountRequest.RollKey("photos", 1, KEY_3));
        decide(new AccountRequest.Move("photos", "blog", Optional.empty()));
        decide(new AccountRequest.Create("restored", KEY_1, KEY_2, "shop", true));
        assertEquals(List.of(true, true), book.accounts().values().stream().map(Account::keysOff).toList());
        decide(new AccountRequest.SwitchKeys("photos", false, Optional.empty()));
        assertEquals(List.of(false, true), book.accounts().values().stream().map(Account::keysOff).toList());
    }

    @Test
    void sealingNeverBringsBackAKeyThatWasRolled() {
        decide(new AccountRequest.RollKey("photos", 1, KEY_3));
        decide(new AccountRequest.RollKey("photos", 1, SEALED, Optional.empty(), Optional.of(KEY_1)));
        decide(new AccountRequest.RollKey("photos", 2, SEALED, Optional.empty(), Optional.of(KEY_2)));
        assertEquals(KEY_3, book.accounts().get("photos").key1());
        assertEquals(SEALED, book.accounts().get("photos").key2());
    }

    private Decision decide(AccountRequest request) {
        Decision decision = book.decide(request, 10, 1);
        decision.event().ifPresent(event -> book = (AccountBookState) stored(book.apply((AccountEvent) stored(event))));
        return decision;
    }

    private static Object stored(Object record) {
        return SERIALIZER.fromBinary(SERIALIZER.toBinary(record), SERIALIZER.manifest(record));
    }
}
