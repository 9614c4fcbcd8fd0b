package io.lazuli.cluster.links;

import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import java.util.Optional;

/**
 * What one node has found when it tried to reach others. Nodes go by their cluster addresses.
 *
 * @param raftAddress empty unless it is a storage node
 * @param ledGroups the groups whose replicas on this node know a leader
 * @param remembered the faults that this node's own surveys have confirmed lately
 */
public record LinkReport(
        String node, String address, String raftAddress, List<Contact> contacts, List<Integer> ledGroups, List<Fault> remembered)
        implements WireMessage {

    /**
     * One attempt to reach a peer. An open port is no sign of life, because the kernel accepts connections for a frozen process.
     *
     * @param name empty if the reporting node does not know it
     * @param answered whether the peer's actor system has answered
     * @param heardOnRaftPort whether its store has answered, or has sent something by itself
     * @param openPorts the names of the ports that took a connection. The two other lists have those that did not
     */
    public record Contact(
            String address, String name, boolean answered, boolean heardOnRaftPort, List<String> openPorts,
            List<String> refusingPorts, List<String> silentPorts) implements WireMessage {

        boolean heard() {
            return answered || heardOnRaftPort;
        }
    }

    /**
     * One direction of a link that fails between two running nodes.
     *
     * @param witness the name of a node that hears one of the two
     */
    public record Fault(String from, String to, String cause, String witness) implements WireMessage {

        boolean joins(String one, String other) {
            return (from.equals(one) && to.equals(other)) || (from.equals(other) && to.equals(one));
        }
    }

    Optional<Contact> contact(String peer) {
        return contacts.stream().filter(contact -> contact.address().equals(peer)).findAny();
    }
}
