package io.lazuli.identity.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.crypto.DirectDecrypter;
import io.lazuli.api.ApiException;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.DirectoryRows;
import io.lazuli.identity.directory.Fact;
import io.lazuli.identity.directory.FencedRows;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.StoredNames;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.kernel.ManualClock;
import io.lazuli.service.keys.Keyring;
import io.lazuli.storage.store.MemoryRowStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What released versions have stored, backed up or handed to browsers stays readable, also when a class is renamed. */
class StoredFormsTest {

    private static final Path CLASSES = Path.of("target/classes");
    private static final Fact.Group CLERKS = new Fact.Group("7", "clerks", "", 5);

    private final ManualClock clock = new ManualClock(1_000);
    private final MemoryRowStore store = new MemoryRowStore();
    private final DirectoryLease lease = new DirectoryLease(new DirectoryRows(store, Keyring.NONE), clock);

    @Test
    void eachFactAndTicketKeepsItsStoredName() throws IOException {
        List<String> forms = new ArrayList<>();
        for (Class<?> type : records()) {
            if (Fact.class.isAssignableFrom(type)) {
                assertTrue(Fact.KINDS.contains(type), type + " is missing in Fact.KINDS");
                forms.add("fact " + StoredNames.of(type));
            } else if (Tickets.Ticket.class.isAssignableFrom(type)) {
                forms.add("ticket " + StoredNames.of(type));
            }
        }

        assertEquals(Files.readString(Path.of("src/test/resources/stored-forms.txt")).replaceAll("(?m)^#.*\n", ""),
                forms.stream().sorted().map(form -> form + "\n").collect(Collectors.joining()));
    }

    @Test
    void theRowOfAFactHasItsStoredName() {
        lease.apply(draft -> draft.create(CLERKS));

        assertEquals(Optional.of("{\"id\":\"7\",\"name\":\"clerks\",\"description\":\"\",\"createdAtMillis\":5}"),
                new FencedRows(store, DirectoryRows.PARTITION).get("f/Group/7").map(FencedRows::text));
    }

    @Test
    void errorCodesHaveTheStoredName() {
        lease.apply(draft -> draft.create(CLERKS));

        assertEquals("GroupExists", assertThrows(ApiException.class, () -> lease.apply(draft -> draft.create(CLERKS))).code());
        assertEquals("UserNotFound",
                assertThrows(ApiException.class, () -> Directory.EMPTY.require(Fact.User.class, "ada")).code());
    }

    @Test
    void theRowOfATicketIsTheDigestOfItsStoredNameAndItsOwn() {
        new Tickets(store, clock).add(Tickets.Mark.class, "code", new Tickets.Mark(2_000));

        String key = Randoms.digest("Mark code");
        FencedRows rows = new FencedRows(store, Tickets.KIND.partition(0, Integer.toString(key.charAt(0) % 8)));
        assertEquals(Optional.of("{\"expiresAtMillis\":2000}"), rows.get(key).map(FencedRows::text));
    }

    @Test
    void aSealsKeyIsDerivedFromTheStoredName() throws Exception {
        Keys keys = new Keys(lease, new Randoms(new SecureRandom()), clock);

        JWEObject sealed = JWEObject.parse(new TokenCipher(keys).seal(new Tickets.Mark(2_000)));

        sealed.decrypt(new DirectDecrypter(keys.signer().sealingKey("Mark")));
        assertEquals("{\"expiresAtMillis\":2000}", sealed.getPayload().toString());
    }

    private static List<Class<?>> records() throws IOException {
        try (Stream<Path> files = Files.walk(CLASSES)) {
            return files.map(file -> CLASSES.relativize(file).toString()).filter(name -> name.endsWith(".class"))
                    .<Class<?>>map(name -> load(name.replaceFirst("\\.class$", "").replace('/', '.')))
                    .filter(Class::isRecord).toList();
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, Fact.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
