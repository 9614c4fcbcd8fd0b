package io.lazuli.certs.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class AcmeDocumentsTest {

    private static final AcmeState.Account ACCOUNT = new AcmeState.Account("public", "key of the account", "print", 1);
    private static final AcmeState.Account FRESH = new AcmeState.Account("public", "key of another", "other", 2);

    private final Map<String, String> texts = new HashMap<>();
    private final Documents store = new MemoryDocuments(texts);

    /** It reverses values, and has lost those of other generations. */
    private record Mirror(int generation) implements Keyring {

        @Override
        public CompletionStage<String> seal(String context, String value) {
            return CompletableFuture.completedStage(SEALED_PREFIX + generation + ":" + new StringBuilder(value).reverse());
        }

        @Override
        public CompletionStage<String> open(String context, String stored) {
            String head = SEALED_PREFIX + generation + ":";
            return !Keyring.isSealed(stored) ? CompletableFuture.completedStage(stored) : stored.startsWith(head)
                    ? CompletableFuture.completedStage(new StringBuilder(stored.substring(head.length())).reverse().toString())
                    : CompletableFuture.failedStage(new KeyringException(KeyringException.Reason.LOST, "lost"));
        }
    }

    @Test
    void newKeysAreNeverStoredInClear() {
        AcmeDocuments documents = filled(new Mirror(1));
        assertFalse(texts.toString().contains("key of"), texts::toString);
        assertEquals(ACCOUNT, documents.opened(documents.state().orElseThrow().account()));
    }

    @Test
    void keysThatWereStoredInClearAreSealed() {
        filled(Keyring.NONE);
        AcmeDocuments documents = mended(new Mirror(1));
        assertFalse(texts.toString().contains("key of"), texts::toString);
        assertEquals(ACCOUNT, documents.opened(documents.state().orElseThrow().account()));
        assertEquals(Set.of("shop.example"), documents.state().orElseThrow().hosts().keySet());
    }

    @Test
    void whatWasLostWithAMasterKeyIsOrderedAnew() {
        filled(new Mirror(1));
        AcmeDocuments documents = mended(new Mirror(2));
        AcmeState state = documents.state().orElseThrow();
        assertEquals(FRESH, documents.opened(state.account()));
        assertEquals(Map.of(), state.hosts());
    }

    private AcmeDocuments filled(Keyring keyring) {
        AcmeDocuments documents = new AcmeDocuments(store, keyring);
        documents.create(new AcmeState(ACCOUNT, "", 0, Map.of("shop.example", AcmeState.Host.NEW)));
        documents.putCertificate("shop.example", "key of the host");
        return documents;
    }

    private AcmeDocuments mended(Keyring keyring) {
        AcmeDocuments documents = new AcmeDocuments(store, keyring);
        documents.mend(documents.state().orElseThrow(), () -> FRESH);
        return documents;
    }
}
