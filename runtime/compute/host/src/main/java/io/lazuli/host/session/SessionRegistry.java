package io.lazuli.host.session;

import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Knows the instances of a node that take sessions, and the callers that wait for their runs. Any thread; it does not block. */
public final class SessionRegistry {

    /** At a time. Each has a few threads and processes. */
    private static final int MAX_SESSIONS = 64;
    static final int MAX_SESSIONS_OF_PROJECT = MAX_SESSIONS / 2;

    /** A running program. */
    public interface Target {

        /** It does not block. */
        void exec(List<String> command, OpenSession session);
    }

    private final Map<Target, InstanceSpec> targets = new HashMap<>();
    private final Map<CopyId, OpenSession> callers = new HashMap<>();
    private final Map<OpenSession, String> projectsOfOpen = new HashMap<>();
    private volatile List<InstanceSpec> assigned = List.of();

    public Sessions with(SystemCalls calls) {
        return new Sessions() {
            @Override
            public Session exec(
                    InstanceKey key, Predicate<InstanceSpec> meant, List<String> command, Optional<Terminal> terminal) {
                return openBeside(key, spec -> spec.key().equals(key) && meant.test(spec), command,
                        new OpenSession(calls, terminal));
            }

            @Override
            public Session attach(CopyId run, String project, Optional<Terminal> terminal) {
                return openFor(run, project, new OpenSession(calls, terminal));
            }
        };
    }

    public void assign(List<InstanceSpec> instances) {
        assigned = instances;
    }

    public synchronized void add(Target target, InstanceSpec spec) {
        targets.put(target, spec);
    }

    /** Afterwards it gets no session. */
    public synchronized void remove(Target target) {
        targets.remove(target);
    }

    public synchronized Optional<OpenSession> callerOf(CopyId run) {
        return Optional.ofNullable(callers.get(run));
    }

    private synchronized Session openBeside(
            InstanceKey key, Predicate<InstanceSpec> meant, List<String> command, OpenSession session) {
        Optional<Target> target = targets.keySet().stream().filter(one -> meant.test(targets.get(one)))
                .max(Comparator.comparingLong(one -> targets.get(one).generation()));
        if (command.isEmpty() || command.stream().anyMatch(word -> word.contains("\0"))) {
            session.refuse("the command is empty, or has the character NUL");
        } else if (target.isEmpty()) {
            boolean noProgram = assigned.stream().filter(meant).anyMatch(spec -> spec.isolation() != Isolation.PROCESS);
            session.refuse(key + (noProgram ? " is neither a program nor an image" : " is not running") + "; use 'lazuli run -i "
                    + key.deployment() + "/" + key.role() + " -- COMMAND'");
        } else if (admit(session, targets.get(target.get()).tenancy().project())) {
            target.get().exec(command, session);
        }
        return session;
    }

    private synchronized Session openFor(CopyId run, String project, OpenSession session) {
        if (callers.containsKey(run)) {
            session.refuse("the run has a caller already");
        } else if (admit(session, project)) {
            callers.put(run, session);
        }
        return session;
    }

    private boolean admit(OpenSession session, String project) {
        if (projectsOfOpen.size() == MAX_SESSIONS) {
            session.refuse("the node is busy with " + MAX_SESSIONS + " sessions; try again later");
            return false;
        }
        if (Collections.frequency(projectsOfOpen.values(), project) == MAX_SESSIONS_OF_PROJECT) {
            session.refuse("the node is busy with " + MAX_SESSIONS_OF_PROJECT + " sessions, the share of one project; end one");
            return false;
        }
        projectsOfOpen.put(session, project);
        var unused = session.closed().thenRun(() -> release(session));
        return true;
    }

    private synchronized void release(OpenSession session) {
        projectsOfOpen.remove(session);
        callers.values().remove(session);
    }
}
