package io.lazuli.storage.chunk.placement;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.placement.SlotMember.State;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Small slot tables whose nodes are named by one letter each. */
public final class LetterTables {

    private LetterTables() {}

    /**
     * @param holders of every slot, such as {@code abc}
     * @param members separated by spaces: the node's letter, the digit of its fault domain, and its state unless it is active
     */
    public static SlotTable table(String holders, String members) {
        SortedMap<NodeId, SlotMember> byNode = new TreeMap<>();
        for (String member : members.split(" ")) {
            NodeId node = node(member.charAt(0));
            State state = member.length() == 2 ? State.ACTIVE : State.valueOf(member.substring(2));
            byNode.put(node, new SlotMember(node, node + ":1", member.substring(1, 2), 1L << 30, state));
        }
        return new SlotTable(new UUID(1, 2), 3, byNode, Collections.nCopies(Slots.COUNT, nodes(holders)));
    }

    public static NodeId node(int letter) {
        return new NodeId(Character.toString(letter));
    }

    public static List<NodeId> nodes(String letters) {
        return letters.chars().mapToObj(LetterTables::node).toList();
    }
}
