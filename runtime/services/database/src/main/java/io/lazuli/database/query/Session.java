package io.lazuli.database.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.api.database.QueryApi.Parameter;
import io.lazuli.kernel.HostPort;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to a server, in PostgreSQL's extended protocol. It looks at the length of each message before it reads it. One
 * thread uses it, and any may close it. After a failure it can only be closed.
 */
final class Session implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    private static final int PROTOCOL = 3 << Short.SIZE;
    private static final int SILENCE_MILLIS = 10_000;
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    /** An error can quote a whole value. */
    private static final int MAX_ERROR_BYTES = 16 << 10;
    private static final int SASL = 10;
    private static final int SASL_CONTINUE = 11;
    private static final int SASL_FINAL = 12;

    /** The next row is larger than its reader allows. */
    static final class RowTooLargeException extends IOException {}

    /** A column of a result. */
    record Field(String name, int typeOid, int typeModifier) {}

    private interface Body {
        void write(DataOutputStream body) throws IOException;
    }

    private final SocketChannel channel = SocketChannel.open();
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private DataInputStream in;
    private int length;
    private int pid;
    private boolean working;

    Session() throws IOException {}

    /** @param settings the user and the database, and what outranks the settings of both */
    void logIn(HostPort server, Map<String, String> settings, String password) throws IOException {
        channel.socket().connect(new InetSocketAddress(server.host(), server.port()), SILENCE_MILLIS);
        channel.socket().setTcpNoDelay(true);
        channel.socket().setSoTimeout(SILENCE_MILLIS);
        in = new DataInputStream(new BufferedInputStream(channel.socket().getInputStream()));
        queue("", body -> {
            body.writeInt(PROTOCOL);
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                body.write(terminated(setting.getKey() + '\0' + setting.getValue()));
            }
            body.write(0);
        });
        authentication(SASL);
        Scram.authenticate(settings.get("user"), password, UUID.randomUUID().toString(), first -> {
            queue("p", body -> {
                body.write(terminated(Scram.MECHANISM));
                writeValue(body, first);
            });
            return authentication(SASL_CONTINUE);
        }, last -> {
            queue("p", body -> body.write(last.getBytes(UTF_8)));
            return authentication(SASL_FINAL);
        });
        await("K");
        pid = body().getInt();
        awaitReady();
    }

    /** From now on the server may be silent until somebody closes the session. */
    void waitWithoutLimit() throws IOException {
        channel.socket().setSoTimeout(0);
    }

    /** The server refuses a text of several statements. */
    List<Field> prepare(String name, BoundSql sql) throws IOException {
        queueParse(name, sql);
        queue("D", body -> body.write(terminated("S" + name)));
        sync();
        List<Field> fields = new ArrayList<>();
        char type = await("Tn");
        ByteBuffer body = body();
        for (int left = type == 'T' ? body.getShort() : 0; left > 0; left--) {
            int size = 0;
            while (body.get(body.position() + size) != 0) {
                size++;
            }
            String field = text(body, size);
            int typeOid = body.position(body.position() + 1 + Integer.BYTES + Short.BYTES).getInt();
            fields.add(new Field(field, typeOid, body.position(body.position() + Short.BYTES).getInt()));
            body.getShort();
        }
        awaitReady();
        return fields;
    }

    /** Begins to run a prepared statement. The server stops after {@code maxRows}; 0 is no limit. */
    void execute(String name, BoundSql sql, int maxRows) throws IOException {
        queue("B", body -> {
            body.write(terminated("\0" + name));
            body.writeShort(0);
            body.writeShort(sql.parameters().size());
            for (Parameter parameter : sql.parameters()) {
                writeValue(body, parameter.value());
            }
            body.writeShort(0);
        });
        queue("E", body -> {
            body.write(0);
            body.writeInt(maxRows);
        });
        sync();
    }

    /** It is empty after the last row. */
    Optional<List<String>> nextRow(long maxBytes) throws IOException {
        if (await("DZ") == 'Z') {
            in.skipNBytes(length);
            working = false;
            return Optional.empty();
        }
        if (length > maxBytes) {
            throw new RowTooLargeException();
        }
        ByteBuffer body = read(length);
        List<String> cells = new ArrayList<>();
        for (int left = body.getShort(); left > 0; left--) {
            int size = body.getInt();
            cells.add(size < 0 ? null : text(body, size));
        }
        return Optional.of(cells);
    }

    /** The size of the row that was read last. */
    int rowBytes() {
        return length;
    }

    /** For a statement of the cloud whose result is small. */
    List<List<String>> rows(String sql, String... values) throws IOException {
        BoundSql own = BoundSql.own(sql, values);
        queueParse("", own);
        execute("", own, 0);
        List<List<String>> rows = new ArrayList<>();
        for (Optional<List<String>> row = nextRow(MAX_MESSAGE_BYTES); row.isPresent(); row = nextRow(MAX_MESSAGE_BYTES)) {
            rows.add(row.get());
        }
        return rows;
    }

    /** Of the server's process, while that works on a statement. It may not notice that the connection ends. */
    Optional<Integer> workingPid() {
        return Optional.of(pid).filter(any -> working);
    }

    /** The server rolls back what is open. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("cannot close the connection of a query", e);
        }
    }

    /** Without this the server logs the end of the connection as a fault. */
    void logOut() throws IOException {
        queue("X", body -> { });
        flush();
    }

    private String authentication(int step) throws IOException {
        flush();
        await("R");
        ByteBuffer body = body();
        if (body.getInt() != step) {
            throw new IOException("the server does not ask for " + Scram.MECHANISM);
        }
        return UTF_8.decode(body).toString();
    }

    private void awaitReady() throws IOException {
        nextRow(0);
    }

    /** Skips other messages, such as notices. The body of the one that it returns is still to be read. */
    private char await(String types) throws IOException {
        while (true) {
            char type = (char) in.readUnsignedByte();
            length = in.readInt() - Integer.BYTES;
            if (length < 0) {
                throw new IOException("the server does not speak PostgreSQL's protocol");
            } else if (types.indexOf(type) >= 0) {
                return type;
            } else if (type == 'E') {
                working = false;
                throw new ServerError(UTF_8.decode(read(Math.min(length, MAX_ERROR_BYTES))).toString());
            }
            in.skipNBytes(length);
        }
    }

    private ByteBuffer body() throws IOException {
        if (length > MAX_MESSAGE_BYTES) {
            throw new IOException("the server has sent a message of " + length + " bytes");
        }
        return read(length);
    }

    private ByteBuffer read(int count) throws IOException {
        byte[] bytes = new byte[count];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private void queueParse(String name, BoundSql sql) throws IOException {
        queue("P", body -> {
            body.write(terminated(name + '\0' + sql.text()));
            body.writeShort(sql.parameters().size());
            for (Parameter parameter : sql.parameters()) {
                body.writeInt(Types.OF_PARAMETERS.get(parameter.type()));
            }
        });
    }

    private void sync() throws IOException {
        queue("S", body -> { });
        working = true;
        flush();
    }

    private void queue(String type, Body writer) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        writer.write(new DataOutputStream(body));
        unsent.write(type.getBytes(UTF_8));
        new DataOutputStream(unsent).writeInt(Integer.BYTES + body.size());
        body.writeTo(unsent);
    }

    private void flush() throws IOException {
        unsent.writeTo(channel.socket().getOutputStream());
        unsent.reset();
    }

    private static String text(ByteBuffer body, int size) {
        int start = body.arrayOffset() + body.position();
        return new String(body.position(body.position() + size).array(), start, size, UTF_8);
    }

    private static void writeValue(DataOutputStream body, String value) throws IOException {
        byte[] bytes = value == null ? new byte[0] : value.getBytes(UTF_8);
        body.writeInt(value == null ? -1 : bytes.length);
        body.write(bytes);
    }

    private static byte[] terminated(String text) {
        return (text + '\0').getBytes(UTF_8);
    }
}
