package io.lazuli.backup.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.api.backup.TransferJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A cloud behind the management API. Calls go to one node until it does not answer or is busy, then to the next. Nothing is
 * repeated here: the caller hears {@link Reason#BUSY}. A checkpoint belongs to its node, and is gone with it.
 */
public final class RemoteCloud implements BackupSource, RestoreTarget {

    private final List<? extends Connection> nodes;
    private final AtomicInteger preferred = new AtomicInteger();

    /** @param nodes at least one */
    public RemoteCloud(List<? extends Connection> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    @Override
    public Checkpoint checkpoint() {
        return open(TransferJson.object());
    }

    @Override
    public Checkpoint checkpointOfAccounts() {
        return open(TransferJson.object().put("accountsOnly", true));
    }

    private Checkpoint open(ObjectNode request) {
        int node = preferred.get();
        JsonNode answer = TransferJson.parse(call(node, Operation.CHECKPOINT, request, Reason.BUSY));
        return new RemoteCheckpoint(node, answer.path("checkpoint").asText(), TransferJson.info(answer));
    }

    @Override
    public State state(Item item, RestoreOptions options) {
        return State.valueOf(ask(Operation.STATE, about(item, options)).path("state").asText());
    }

    /** It travels as {@link Operation#STATE}, so that a node of an earlier version answers too. That one names no obstacle. */
    @Override
    public Optional<String> obstacle(Item item, RestoreOptions options) {
        return Optional.ofNullable(ask(Operation.STATE, about(item, options).put("check", true)).path("obstacle").textValue());
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        return ask(Operation.BEGIN, about(item, options)).path("handle").asText();
    }

    @Override
    public Content upload(String handle, long lengthBytes, InputStream bytes) {
        byte[] line = line(TransferJson.object().put("handle", handle).put("lengthBytes", lengthBytes));
        InputStream body = new SequenceInputStream(new ByteArrayInputStream(line), bytes);
        return TransferJson.content(TransferJson.parse(
                send(preferred.get(), Operation.UPLOAD, body, line.length + lengthBytes, Reason.BUSY)));
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        ask(Operation.WRITE,
                TransferJson.object().put("handle", handle).set("entries", TransferJson.toJson(entries, TransferJson::toJson)));
    }

    /** A node of an earlier version refuses this. It has not loaded partially either. */
    @Override
    public List<String> missing(String handle) {
        return TransferJson.list(
                ask(Operation.MISSING, TransferJson.object().put("handle", handle)).path("missing"), JsonNode::asText);
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        ask(Operation.FINISH, about(item, options).put("handle", handle));
    }

    @Override
    public void abort(String handle) {
        ask(Operation.ABORT, TransferJson.object().put("handle", handle));
    }

    @Override
    public void end(RestoreOptions options) {
        ask(Operation.END, TransferJson.object().set("options", TransferJson.toJson(options)));
    }

    private static ObjectNode about(Item item, RestoreOptions options) {
        ObjectNode json = TransferJson.object().set("item", TransferJson.toJson(item));
        return json.set("options", TransferJson.toJson(options));
    }

    private JsonNode ask(Operation operation, ObjectNode request) {
        return TransferJson.parse(call(preferred.get(), operation, request, Reason.BUSY));
    }

    private byte[] call(int node, Operation operation, ObjectNode request, Reason ifSilent) {
        byte[] line = line(request);
        return send(node, operation, new ByteArrayInputStream(line), line.length, ifSilent);
    }

    private byte[] send(int node, Operation operation, InputStream body, long lengthBytes, Reason ifSilent) {
        try {
            return nodes.get(node).call(operation, body, lengthBytes);
        } catch (IOException e) {
            passOver(node);
            throw new BackupException(ifSilent, e.getMessage(), e);
        } catch (BackupException e) {
            if (e.reason() == Reason.BUSY) {
                passOver(node);
            }
            throw e;
        }
    }

    private void passOver(int node) {
        preferred.compareAndSet(node, (node + 1) % nodes.size());
    }

    private static byte[] line(ObjectNode request) {
        byte[] json = TransferJson.bytes(request);
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    private final class RemoteCheckpoint implements Checkpoint {

        private final int node;
        private final String id;
        private final Info info;

        RemoteCheckpoint(int node, String id, Info info) {
            this.node = node;
            this.id = id;
            this.info = info;
        }

        @Override
        public Info info() {
            return info;
        }

        @Override
        public Page<Item> items(ItemKind kind, String account, String cursor) {
            ObjectNode request = TransferJson.object().put("kind", kind.name()).put("account", account).put("cursor", cursor);
            return TransferJson.page(TransferJson.parse(atNode(Operation.ITEMS, request)), TransferJson::item);
        }

        @Override
        public Page<Entry> entries(Item item, String cursor) {
            Item named = new Item(
                    item.kind(), item.account(), item.name(), TransferJson.object(), TransferJson.object(), item.location());
            ObjectNode request = TransferJson.object().put("cursor", cursor).set("item", TransferJson.toJson(named));
            return TransferJson.page(TransferJson.parse(atNode(Operation.ENTRIES, request)), TransferJson::entry);
        }

        @Override
        public byte[] read(ItemKind kind, Content content, long offset) {
            return atNode(Operation.READ,
                    TransferJson.object().put("kind", kind.name()).put("offset", offset)
                            .set("content", TransferJson.toJson(content)));
        }

        @Override
        public void renew() {
            atNode(Operation.RENEW, TransferJson.object());
        }

        @Override
        public void close() {
            try {
                atNode(Operation.CLOSE, TransferJson.object());
            } catch (BackupException endsWithItsLease) {
                return;
            }
        }

        private byte[] atNode(Operation operation, ObjectNode request) {
            return call(node, operation, request.put("checkpoint", id), Reason.GONE);
        }
    }
}
