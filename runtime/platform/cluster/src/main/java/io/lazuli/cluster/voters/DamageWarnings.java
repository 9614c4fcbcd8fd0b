package io.lazuli.cluster.voters;

import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.storage.store.local.StoreDamage;
import java.nio.file.Path;
import java.util.List;

/** Tells a person what is damaged in the store, what the cloud does about it, and what the choices are. */
public final class DamageWarnings {

    private static final String CAUSE = "store-damage-";

    private final StoreDamage damage;
    private final String node;
    private final Path root;
    private final NodeWarnings warnings;
    private int raised;

    private DamageWarnings(StoreDamage damage, String node, Path root, NodeWarnings warnings) {
        this.damage = damage;
        this.node = node;
        this.root = root;
        this.warnings = warnings;
    }

    /** From now on, as long as the node lives. */
    public static void follow(StoreDamage damage, String node, Path root, NodeWarnings warnings) {
        DamageWarnings follower = new DamageWarnings(damage, node, root, warnings);
        damage.onChange(follower::tell);
        follower.tell();
    }

    /** Why a node that knows no others does not start. */
    public static String refusal(DamagedFileException damage, Path root) {
        return damage.getMessage() + "; this node has the only copy and may have lost writes, so it does not start: put the"
                + " file back, or restore a backup, or keep what is sound with 'lazuli recover --from " + root + "'";
    }

    private synchronized void tell() {
        List<StoreDamage.Finding> findings = damage.findings();
        for (int i = 0; i < Math.max(raised, findings.size()); i++) {
            if (i < findings.size()) {
                warnings.raise(CAUSE + i, text(findings.get(i)));
            } else {
                warnings.clear(CAUSE + i);
            }
        }
        raised = findings.size();
    }

    private String text(StoreDamage.Finding finding) {
        String replica = "the replica of group " + finding.group() + " on " + node;
        return switch (finding.kind()) {
            case ROWS -> replica + " has damaged rows and fetches sound ones: " + finding.what();
            case ROWS_WITHOUT_COPY -> replica + " has damaged rows, and no sound copy is at hand: " + finding.what()
                    + "; start the nodes that are down, or restore a backup, or keep the sound rows with 'lazuli recover'";
            case LOG -> replica + " has a damaged log, and the group cannot do without it: " + finding.what()
                    + "; make a backup and start the nodes that are down, or keep what is sound with 'lazuli recover'";
            case SET_ASIDE -> replica + " may have forgotten writes and is out of use: " + finding.what()
                    + "; it is rebuilt as soon as a majority of the group runs without it: start the nodes that are down,"
                    + " or if their disks are lost or damaged too, keep what is sound with 'lazuli recover'";
            case DIVERGED -> replica + " has diverged from its group and was replaced: " + finding.what()
                    + "; it may be the only copy of acknowledged writes: stop " + node + " and read it with 'lazuli recover"
                    + " --from " + root + " --diverged', then delete that directory";
            case DISPUTED -> replica + " and another one have diverged, and no majority has decided: " + finding.what()
                    + "; start the nodes that are down, and make a backup";
        };
    }
}
