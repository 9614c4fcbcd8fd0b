package io.lazuli.cli.diagnosis;

import io.lazuli.api.image.SandboxTrial;
import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;

/**
 * The {@link SandboxTrial} of one node.
 *
 * @param silence why the node has told nothing; empty if it has answered
 */
public record NodeTrial(String node, List<SandboxTrial.Failure> failures, String silence) {

    /** Empty for a node that makes no such trials. */
    public static Optional<NodeTrial> ask(AdminClient admin, String node) {
        try {
            DiagnosisApi.Question question = new DiagnosisApi.Question(node, SandboxTrial.TOPIC, "", 0L);
            SandboxTrial told = Reply.read(admin.call(DiagnosisApi.ASK, question), SandboxTrial.class).value();
            return Optional.of(new NodeTrial(node, told.failures(), ""));
        } catch (AdminException | CliException e) {
            return e instanceof AdminException refusal && refusal.status() == HttpURLConnection.HTTP_NOT_FOUND
                    && !refusal.code().equals("NodeNotFound")
                    ? Optional.empty() : Optional.of(new NodeTrial(node, List.of(), e.getMessage()));
        }
    }
}
