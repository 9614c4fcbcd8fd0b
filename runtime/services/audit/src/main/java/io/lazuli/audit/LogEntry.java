package io.lazuli.audit;

import io.lazuli.api.audit.AuditApi.Kind;
import io.lazuli.api.audit.AuditApi.Outcome;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;

/**
 * One row of the log. Durable format of its value: version(1)=1 node count(8) kind principal address action target resource
 * project detail status(4) code. The names of the kinds are stored.
 *
 * @param count of the requests that it stands for
 */
record LogEntry(EntryKey key, String node, long count, Request request) {

    private static final byte VERSION = 1;
    private static final int FIRST_ERROR = 400;

    /** As {@link io.lazuli.service.audit.AuditEntry}. Strangers choose some texts, so all are cut and made printable. */
    record Request(Kind kind, String principal, String address, String action, String target, String resource, String project,
            String detail, int status, String code) {

        static final int MAX_WORD_CHARS = 100;
        static final int MAX_TEXT_CHARS = 300;

        Request {
            principal = printable(principal, MAX_WORD_CHARS);
            address = printable(address, MAX_WORD_CHARS);
            action = printable(action, MAX_WORD_CHARS);
            target = printable(target, MAX_TEXT_CHARS);
            resource = printable(resource, MAX_WORD_CHARS);
            project = printable(project, MAX_WORD_CHARS);
            detail = printable(detail, MAX_TEXT_CHARS);
            code = printable(code, MAX_WORD_CHARS);
        }

        /** For requests that have nothing else in common. */
        static Request summary(Kind kind, String detail) {
            return new Request(kind, "", "", "", "", "", "", detail, 0, "");
        }

        Request in(String owner) {
            return new Request(kind, principal, address, action, target, resource, owner, detail, status, code);
        }

        Outcome outcome() {
            if (kind == Kind.REFUSAL) {
                return Outcome.REFUSED;
            }
            return kind == Kind.GAP || status >= FIRST_ERROR ? Outcome.FAILED : Outcome.OK;
        }

        private static String printable(String text, int maxChars) {
            StringBuilder kept = new StringBuilder();
            text.codePoints().limit(maxChars).forEach(point -> kept.appendCodePoint(switch (Character.getType(point)) {
                case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.LINE_SEPARATOR,
                        Character.PARAGRAPH_SEPARATOR -> '?';
                default -> point;
            }));
            return kept.toString();
        }
    }

    static LogEntry of(Row row) {
        RowScanner in = new RowScanner(row.value(), VERSION);
        return new LogEntry(EntryKey.of(row.key()), in.text(), in.longs(), new Request(Kind.valueOf(in.text()), in.text(),
                in.text(), in.text(), in.text(), in.text(), in.text(), in.text(), in.number(), in.text()));
    }

    RowOp put() {
        return new RowOp.Put(key.bytes(), new RowWriter(VERSION).text(node).longs(count).text(request.kind.name())
                .text(request.principal).text(request.address).text(request.action).text(request.target).text(request.resource)
                .text(request.project).text(request.detail).number(request.status).text(request.code).bytes());
    }

    LogEntry plusOne() {
        return new LogEntry(key, node, count + 1, request);
    }

    LogEntry in(String project) {
        return new LogEntry(key, node, count, request.in(project));
    }
}
