package io.lazuli.servlet.session;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.Serializable;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** Does with its session what the path says, and answers with the attributes. */
public final class SessionServlet extends HttpServlet implements HttpSessionListener {

    static final Semaphore ENTERED = new Semaphore(0);
    static final Semaphore MAY_LEAVE = new Semaphore(0);
    static final Set<String> DESTROYED = ConcurrentHashMap.newKeySet();

    /** As a class that has changed with an update. */
    private static final class Outdated implements Serializable {

        private Object readResolve() throws InvalidObjectException {
            throw new InvalidObjectException("of another version");
        }
    }

    /** As a class that names one of an optional library. */
    private static final class Incomplete implements Serializable {

        private Object writeReplace() {
            throw new NoClassDefFoundError("optional/Library");
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        HttpSession session = request.getSession();
        if (request.getParameter("wait") != null) {
            ENTERED.release();
            MAY_LEAVE.acquireUninterruptibly();
        }
        String name = request.getParameter("name");
        switch (request.getPathInfo()) {
            case "/count" -> {
                synchronized (session) {
                    if (session.getAttribute(name) == null) {
                        session.setAttribute(name, new AtomicInteger());
                    }
                    ((AtomicInteger) session.getAttribute(name)).incrementAndGet();
                }
            }
            case "/local" -> session.setAttribute(name, Optional.empty());
            case "/incomplete" -> session.setAttribute(name, new Incomplete());
            case "/outdated" -> session.setAttribute(name, new Outdated());
            case "/large" -> session.setAttribute(name, new byte[SessionBlobs.MAX_SESSION_BYTES]);
            case "/forever" -> session.setMaxInactiveInterval(0);
            case "/login" -> request.changeSessionId();
            case "/logout" -> {
                session.invalidate();
                return;
            }
            default -> { }
        }
        Map<String, Object> all = new TreeMap<>();
        Collections.list(session.getAttributeNames()).forEach(key -> all.put(key, session.getAttribute(key)));
        response.getWriter().print(all);
    }

    @Override
    public void sessionDestroyed(HttpSessionEvent event) {
        DESTROYED.add(event.getSession().getId());
    }
}
