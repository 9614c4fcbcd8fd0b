package io.lazuli.kernel.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MovedAddressesTest {

    @Test
    void aMovedVoterKeepsItsNameAndOthersAreUntouched() {
        MovedAddresses moved = MovedAddresses.parse(List.of("a:1 = b:2"));
        assertEquals("b:2", moved.addressOf("a:1"));
        assertEquals("a:1", moved.nameAt("b:2"));
        assertEquals("a:2", moved.addressOf("a:2"));
        assertEquals("c:1", moved.nameAt("c:1"));
    }

    @Test
    void noTwoAddressesShareANameWhenAddressesAreSwappedShiftedOrTakenAgain() {
        MovedAddresses moved = MovedAddresses.parse(List.of("a:1=b:1", "b:1=a:1", "c:1=d:1", "d:1=e:1", "f:1=f:1"));
        List<String> all = List.of("a:1", "b:1", "c:1", "d:1", "e:1", "f:1", "g:1");
        assertEquals(List.of("b:1", "a:1", "e:1", "c:1", "d:1", "f:1", "g:1"), all.stream().map(moved::nameAt).toList());
        all.forEach(address -> assertEquals(address, moved.addressOf(moved.nameAt(address))));
    }

    @Test
    void aWrongEntryIsNamed() {
        for (String wrong : List.of("a=b", "a:1", "a:1=b:0", "a:1=b:70000", "x:1=c:1", "c:1=y:1")) {
            String message = assertThrows(ConfigException.class, () -> MovedAddresses.parse(List.of("x:1=y:1", wrong)))
                    .getMessage();
            assertTrue(message.contains(MovedAddresses.KEY) && message.contains("'" + wrong + "'"), message);
        }
    }
}
