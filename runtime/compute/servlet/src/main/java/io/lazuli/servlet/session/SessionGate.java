package io.lazuli.servlet.session;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.session.AbstractSessionManager;
import org.eclipse.jetty.session.ManagedSession;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets no request in before its session is read, and no answer out before its session is written. */
final class SessionGate extends Handler.Wrapper {

    private static final Logger LOG = LoggerFactory.getLogger(SessionGate.class);
    /** Each costs a call of the storage. */
    private static final int MAX_IDS_PER_REQUEST = 8;

    private final AbstractSessionManager manager;
    private final StoredSessions sessions;
    private final Function<Request, ManagedSession> sessionOf;

    SessionGate(AbstractSessionManager manager, StoredSessions sessions, Function<Request, ManagedSession> sessionOf) {
        this.manager = manager;
        this.sessions = sessions;
        this.sessionOf = sessionOf;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        List<String> ids = idsOf(request);
        if (ids.size() > MAX_IDS_PER_REQUEST) {
            Response.writeError(request, response, callback, HttpStatus.BAD_REQUEST_400, "too many session ids");
            return true;
        }
        Set<StoredSession> used = new CopyOnWriteArraySet<>();
        try {
            for (String id : ids) {
                sessions.load(id).ifPresent(used::add);
            }
        } catch (IOException e) {
            LOG.warn("a request is refused, because its session cannot be read: {}", e.toString());
            response.setStatus(HttpStatus.SERVICE_UNAVAILABLE_503);
            response.getHeaders().put(HttpHeader.RETRY_AFTER, 1);
            response.write(true, BufferUtil.EMPTY_BUFFER, callback);
            return true;
        }
        request.addHttpStreamWrapper(stream -> new Answer(stream, request, used));
        return super.handle(request, response, callback);
    }

    /** All that Jetty may look for, in cookies and in the path. */
    private List<String> idsOf(Request request) {
        Stream<String> inCookies = Request.getCookies(request).stream()
                .filter(cookie -> cookie.getName().equalsIgnoreCase(manager.getSessionCookie())).map(HttpCookie::getValue);
        String key = manager.getSessionIdPathParameterName() + "=";
        Stream<String> inPath = Stream.ofNullable(request.getHttpURI().getParam()).flatMap(all -> Stream.of(all.split(";")))
                .filter(parameter -> parameter.startsWith(key)).map(parameter -> parameter.substring(key.length()).trim());
        return Stream.concat(inCookies, inPath).map(manager.getSessionIdManager()::getId).distinct().toList();
    }

    /** Saves before the head of the answer and before its end. Jetty makes one call at a time. */
    private final class Answer extends HttpStream.Wrapper {

        private final Request request;
        private final Set<StoredSession> used;
        private volatile boolean replaced;

        Answer(HttpStream stream, Request request, Set<StoredSession> used) {
            super(stream);
            this.request = request;
            this.used = used;
        }

        @Override
        public void send(MetaData.Request head, MetaData.Response answer, boolean last, ByteBuffer content, Callback callback) {
            boolean interim = answer != null && HttpStatus.isInterim(answer.getStatus());
            int status = replaced || interim || (answer == null && !last) ? HttpStatus.OK_200 : save();
            if (status == HttpStatus.OK_200 && !replaced) {
                super.send(head, answer, last, content, callback);
            } else if (replaced || answer == null) {
                callback.failed(new EofException("the session is not stored"));
            } else {
                replaced = true;
                HttpFields fields = HttpFields.build().put(HttpHeader.CONTENT_LENGTH, 0).put(HttpHeader.CONNECTION, "close");
                super.send(head, new MetaData.Response(status, null, answer.getHttpVersion(), fields, 0), true,
                        BufferUtil.EMPTY_BUFFER, callback);
            }
        }

        private int save() {
            if (sessionOf.apply(request) instanceof StoredSession current) {
                used.add(current);
            }
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(request.getContext().getClassLoader());
            try {
                return used.stream().mapToInt(this::save).max().orElse(HttpStatus.OK_200);
            } finally {
                thread.setContextClassLoader(before);
            }
        }

        private int save(StoredSession session) {
            try {
                session.save();
                return HttpStatus.OK_200;
            } catch (StoredSession.TooLargeException e) {
                // The end of the request logs it.
                sessions.evict(session);
                return HttpStatus.INTERNAL_SERVER_ERROR_500;
            } catch (IOException e) {
                LOG.warn("a request fails, because its session cannot be stored: {}", e.toString());
                return HttpStatus.SERVICE_UNAVAILABLE_503;
            }
        }
    }
}
