package io.lazuli.database.board;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.plan.Report;
import io.lazuli.database.plan.StorageNodes;
import io.lazuli.kernel.ReleasedKeys;
import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** The state that an agent broadcasts to all nodes. Each report replaces the previous one. */
public record AgentReport(StorageNodes.Site site, ActorRef<AgentRequest> agent, List<Listing> copies) implements WireMessage {

    public static final ServiceKey<AgentReport> KEY =
            ReleasedKeys.of("io.lazuli.database.board.Bulletin", "database-bulletins");

    public enum Serves { NOTHING, READS, WRITES, LAST_WRITES }

    /**
     * One copy.
     *
     * @param serial of its definition
     * @param live whether its name leads to it
     * @param scratch whether its owner can create more databases in it
     */
    public record Listing(String id, String name, long serial, boolean live, long epoch, Serves serves,
            Optional<ServerAddress> address, boolean scratch) {

        public static Listing of(Definition definition, Report report) {
            Serves serves = report.lead().filter(Report.Lead::serving)
                    .map(lead -> lead.draining() ? Serves.LAST_WRITES : Serves.WRITES)
                    .orElse(report.role() == DatabaseStatus.Role.STANDBY ? Serves.READS : Serves.NOTHING);
            return new Listing(definition.id(), definition.name(), definition.serial(), definition.life() == Definition.Life.LIVE,
                    report.epoch(), serves, report.figures().address(), definition.options().scratch());
        }

        public boolean writes() {
            return serves == Serves.WRITES || serves == Serves.LAST_WRITES;
        }
    }

    public String node() {
        return site.host().node();
    }
}
