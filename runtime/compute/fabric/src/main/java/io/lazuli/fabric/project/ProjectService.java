package io.lazuli.fabric.project;

import io.lazuli.api.Attempt;
import io.lazuli.api.Call;
import io.lazuli.api.project.ProjectApi;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** What the management API does with projects. */
public interface ProjectService {

    /** The same service for the caller of a request. Without this, it acts for the owner of the cloud. */
    ProjectService on(Call call);

    /** Those in which the caller sees something, with what the caller sees of them. */
    CompletionStage<List<ProjectApi.Project>> list();

    CompletionStage<ProjectApi.Project> show(String project);

    /** The result is warnings for people, as that of {@link #change}. */
    CompletionStage<List<String>> create(ProjectApi.Create request);

    /** It also succeeds if another attempt of this request has created the project. */
    CompletionStage<List<String>> create(ProjectApi.Create request, Attempt attempt);

    CompletionStage<List<String>> change(ProjectApi.Change request);

    CompletionStage<Void> remove(String project, boolean deleteData);

    /** The result is warnings for people. */
    CompletionStage<List<String>> grantWildcard(String project, String wildcard);

    CompletionStage<Void> revokeWildcard(String project, String wildcard);

    CompletionStage<ProjectApi.Moved> moveDeployment(String name, String to);

    CompletionStage<ProjectApi.Moved> moveAccount(String name, String to);
}
