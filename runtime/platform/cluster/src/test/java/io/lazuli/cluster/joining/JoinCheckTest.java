package io.lazuli.cluster.joining;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatRange;
import java.util.Optional;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.Valid;
import org.junit.jupiter.api.Test;

class JoinCheckTest {

    private static final int LEVEL = FormatLevel.UNDERSTOOD.lowest();
    private static final Optional<FormatLevel> MEMBER = Optional.of(FormatLevel.at(LEVEL));

    @Test
    void aMemberLetsInWhoUnderstandsTheCloudsLevel() {
        assertEquals(Valid.getInstance(), JoinCheck.check(MEMBER, FormatLevel.UNDERSTOOD));
        assertEquals(Valid.getInstance(), JoinCheck.check(MEMBER, new FormatRange(LEVEL - 1, LEVEL + 3)));
        refused("too old", new FormatRange(LEVEL - 1, LEVEL - 1));
        refused("too new", new FormatRange(LEVEL + 1, LEVEL + 1));
    }

    /** It would not read the sign-in of a role, and would let everybody in. The check is the same for every duty of a node. */
    @Test
    void aGatewayFromBeforeSignInsCannotJoinACloudThatMayHaveThem() {
        assertInstanceOf(Invalid.class, JoinCheck.check(
                Optional.of(FormatLevel.at(FormatLevel.IDENTITIES)), new FormatRange(LEVEL, FormatLevel.IDENTITIES - 1)));
    }

    private static void refused(String why, FormatRange range) {
        Invalid refusal = assertInstanceOf(Invalid.class, JoinCheck.check(MEMBER, range));
        assertTrue(refusal.errorMessages().mkString().contains(why), refusal.toString());
    }

    /** Its members may have given up the level that this node knows from its own past. */
    @Test
    void aNodeThatJoinsLeavesTheDecisionToTheMemberButNeverJoinsTheFirstRelease() {
        int highest = FormatLevel.UNDERSTOOD.highest();
        assertEquals(Valid.getInstance(), JoinCheck.check(Optional.empty(), new FormatRange(highest, highest + 1)));
        assertInstanceOf(Invalid.class, JoinCheck.check(Optional.empty(), FormatRange.FIRST_RELEASE));
    }

    @Test
    void anotherDowningStrategyIsNoReasonToRefuse() {
        Config own = ConfigFactory.parseString("pekko.cluster { roles = [\"" + FormatLevel.UNDERSTOOD.toClusterRole()
                + "\"], downing-provider-class = one }");
        Config other = ConfigFactory.parseString("pekko.cluster { roles = [\"" + FormatLevel.UNDERSTOOD.toClusterRole()
                + "\"], downing-provider-class = other }");
        assertEquals(Valid.getInstance(), new JoinCheck().check(other, own));
        assertInstanceOf(Invalid.class, new JoinCheck().check(ConfigFactory.empty(), own));
    }
}
