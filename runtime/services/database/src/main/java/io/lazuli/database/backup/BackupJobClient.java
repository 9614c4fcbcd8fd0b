package io.lazuli.database.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.MemberFacts;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;

/** The client of each storage node's {@link BackupJobRegistry}. Thread-safe. */
record BackupJobClient(ActorSystem<?> system) {

    private static final Duration ANSWER_TIMEOUT = Job.MAX_CALL_WAIT.multipliedBy(3);

    /** @param job of a load it is the id of the hidden database */
    record Handle(String job, String node) {

        static Handle parse(String text) {
            String[] parts = text.split("@", 2);
            if (parts.length != 2) {
                throw new BackupException(Reason.FAILED, "'" + text + "' names no transfer of a database");
            }
            return new Handle(parts[0], parts[1]);
        }

        String text() {
            return job + "@" + node;
        }
    }

    /** Blocks, and throws the refusal. */
    BackupJobRegistry.Answer call(Handle handle, BackupJobRegistry.Step step) {
        Member member = storageNodes().filter(any -> nodeOf(any).equals(handle.node())).findAny()
                .orElseThrow(() -> new BackupException(Reason.GONE, handle.node() + " has left during the transfer"));
        BackupJobRegistry.Answer answer = ask(member, handle.job(), step);
        if (answer.refusal().isPresent()) {
            throw new BackupException(answer.refusal().get(), answer.cause());
        }
        return answer;
    }

    /** Whether all nodes say that they have no such job. Blocks. */
    boolean isGone(String job) {
        return storageNodes().allMatch(
                member -> ask(member, job, new BackupJobRegistry.Check()).refusal().equals(Optional.of(Reason.GONE)));
    }

    /** Cancels a job without waiting. If the message is lost, the job ends as an abandoned one. */
    void end(String job) {
        storageNodes().forEach(member -> registryOf(member)
                .tell(new BackupJobRegistry.Call(job, new BackupJobRegistry.End(), system.ignoreRef())));
    }

    private BackupJobRegistry.Answer ask(Member member, String job, BackupJobRegistry.Step step) {
        return Blocking.await(Asking.<BackupJobRegistry.Command, BackupJobRegistry.Answer>ask(
                registryOf(member), replyTo -> new BackupJobRegistry.Call(job, step, replyTo), ANSWER_TIMEOUT, system));
    }

    private ActorRef<BackupJobRegistry.Command> registryOf(Member member) {
        return ActorRefResolver.get(system).resolveActorRef(member.address() + "/user/" + BackupJobRegistry.NAME);
    }

    private Stream<Member> storageNodes() {
        return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .filter(member -> member.hasRole(MemberFacts.STORAGE));
    }

    private static String nodeOf(Member member) {
        return MemberFacts.ofClusterRoles(member.getRoles()).node().value();
    }
}
