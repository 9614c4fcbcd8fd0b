package io.lazuli.fabric.job;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.JobService.JobInfo;
import io.lazuli.fabric.api.JobService.JobList;
import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.fabric.api.JobService.Trigger;
import io.lazuli.fabric.deployment.AddedJobRules;
import io.lazuli.fabric.deployment.StopRules;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.job.JobReply.Refused;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks and answers what users ask. An answer holds once the planner's events are stored. */
record JobRequests(JobPlanner planner, JobView view, long nowMillis) {

    JobReply answer(JobRequest request) {
        return switch (request) {
            case JobRequest.StartRun start -> planner.state()
                    .newest(run -> run.isOf(start.role()) && run.cause().requestId().equals(start.requestId()))
                    .map(this::found).orElseGet(() -> start(start));
            case JobRequest.StopRun stop ->
                    find(stop.role(), stop.number(), run -> planner.stop(lastAttempt(run), "it was stopped by hand"));
            case JobRequest.FindRun find -> find(find.role(), find.number(), run -> run);
            case JobRequest.ListJobs list -> new JobReply.Listed(new JobList(
                    Stream.concat(view.jobs().stream().map(this::jobInfo),
                            view.deployment().addedJobs().stream().map(this::jobInfo)).toList(),
                    planner.state().runs().stream().map(this::runInfo).toList(),
                    planner.state().active().flatMap(run -> run.role().options().databases().stream()).distinct().toList()));
        };
    }

    private JobReply start(JobRequest.StartRun start) {
        if (!view.isActive()) {
            return beingRemoved();
        }
        Version current = view.deployment().latest();
        Optional<RoleSpec> named = current.role(start.role());
        Optional<AddedJob> added = view.deployment().addedJob(start.role());
        if (named.isEmpty() && added.isPresent()) {
            return startAdded(start, current, added.get());
        }
        if (named.isEmpty()) {
            String roles = current.roles().stream().map(RoleSpec::name).collect(Collectors.joining(", "));
            return new Refused(FabricErrorCode.ROLE_NOT_FOUND, "deployment '" + view.name() + "' has no role '" + start.role()
                    + "'; it has " + (roles.isEmpty() ? "none before its first version has started" : roles));
        }
        if (start.interactive()) {
            return startInteractive(start, current, named.get());
        }
        boolean image = named.get().options().hasImage();
        boolean ownCode = image || !OneOffs.takesCommand(named.get());
        List<String> words = start.arguments();
        Optional<String> unfit = RunVolumes.objection(current, named.get(), start.instance())
                .or(() -> OneOffs.objection(view.name(), named.get(), words));
        if (unfit.isPresent()) {
            return new Refused(FabricErrorCode.RUN_REFUSED, unfit.get());
        }
        RoleSpec mounted = RunVolumes.ofInstance(named.get(), start.instance());
        RoleSpec role = image ? OneOffs.ofImage(mounted, words)
                : ownCode ? mounted.withNetwork(NetworkOptions.NONE) : OneOffs.running(mounted, words.getFirst());
        return startManual(start, current, role, ownCode ? words : words.stream().skip(1).toList());
    }

    /** The words of the request follow the job's command. */
    private JobReply startAdded(JobRequest.StartRun start, Version current, AddedJob job) {
        Optional<RoleSpec> role = AddedJobRoles.of(job, current.roles(), start.arguments());
        if (role.isEmpty()) {
            return new Refused(FabricErrorCode.RUN_REFUSED, "the added job '" + job.name() + "' is suspended, because "
                    + AddedJobRules.suspension(view.deployment(), job).orElseThrow());
        }
        return start.interactive() ? startInteractive(start, current, role.get())
                : RunVolumes.objection(current, role.get(), start.instance())
                        .<JobReply>map(why -> new Refused(FabricErrorCode.RUN_REFUSED, why)).orElseGet(() ->
                                startManual(start, current, RunVolumes.ofInstance(role.get(), start.instance()),
                                        start.arguments()));
    }

    private JobReply startManual(JobRequest.StartRun start, Version current, RoleSpec role, List<String> arguments) {
        RunCause cause = new RunCause(Trigger.MANUAL, start.requestId(), arguments, current.number(), nowMillis, 0);
        return objection(role).or(() -> overlap(role)).<JobReply>map(why -> new Refused(FabricErrorCode.RUN_REFUSED, why))
                .orElseGet(() -> found(planner.add(role.withSecrets(start.secrets()), current.packageDigest(), cause, 1)));
    }

    private JobReply startInteractive(JobRequest.StartRun start, Version current, RoleSpec named) {
        List<String> words = start.arguments();
        Optional<String> unfit = RunVolumes.objection(current, named, start.instance())
                .or(() -> OneOffs.objectionToCommand("'lazuli run -i " + view.name() + "/" + named.name() + " -- ", words));
        if (unfit.isPresent()) {
            return new Refused(FabricErrorCode.RUN_REFUSED, unfit.get());
        }
        RoleSpec role = OneOffs.interactive(RunVolumes.ofInstance(named, start.instance()), words);
        RunCause cause = new RunCause(Trigger.INTERACTIVE, start.requestId(),
                role.options().hasImage() ? words : words.stream().skip(1).toList(), current.number(), nowMillis, 0);
        return objection(role).<JobReply>map(why -> new Refused(FabricErrorCode.RUN_REFUSED, why))
                .orElseGet(() -> found(planner.add(role.withSecrets(start.secrets()), current.packageDigest(), cause, 1)));
    }

    private Optional<String> objection(RoleSpec role) {
        if (!view.deployment().missingSettings().isEmpty()) {
            return Optional.of(StopRules.textOfMissing(view.deployment()));
        }
        if (view.updateNeedsVolumesOf(role)) {
            return Optional.of("an update of " + view.name()
                    + (view.replacesGroupOf(role) ? " replaces the roles that share" : " migrates")
                    + " the volume of this run; wait until it has ended");
        }
        if (planner.isFull()) {
            return Optional.of(view.name() + " has " + JobPlanner.MAX_ACTIVE_RUNS + " runs that have not ended; wait for one");
        }
        return Optional.empty();
    }

    private Optional<String> overlap(RoleSpec role) {
        return planner.obstacle(role).map(run -> run.name(view.name())).map(name ->
                name + " has not ended, and only a job with 'overlap = true' runs twice at a time; wait, or end it with "
                        + "'lazuli jobs stop " + name + "'");
    }

    private JobReply find(String role, int number, UnaryOperator<JobRun> change) {
        return planner.state().newest(run -> run.isOf(role) && run.number() == number).map(change).map(this::found)
                .orElseGet(() -> !view.isActive() ? beingRemoved() : new Refused(FabricErrorCode.RUN_NOT_FOUND,
                        view.name() + "/" + role + " has no run " + number + "; 'lazuli jobs " + view.name() + "' lists them"));
    }

    private JobRun lastAttempt(JobRun run) {
        return planner.state().retryOf(run).map(this::lastAttempt).orElse(run);
    }

    private JobReply beingRemoved() {
        return new Refused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, "deployment '" + view.name() + "' is being removed");
    }

    private JobReply found(JobRun run) {
        return new JobReply.Found(
                runInfo(run), run.log(), view.generation(), run.start().map(start -> view.cloud().agents().get(start.node())));
    }

    private RunInfo runInfo(JobRun run) {
        return new RunInfo(
                run.role().name(), run.number(), OneOffs.asAsked(run), run.attempt(), view.shownResult(run),
                run.start().map(start -> start.node().value()), run.start().map(JobRun.Start::atMillis).orElse(0L),
                run.isActive() ? 0 : run.changedAtMillis(), planner.state().retryOf(run).map(JobRun::number).orElse(0));
    }

    private JobInfo jobInfo(RoleSpec job) {
        Optional<Long> nextMillis = nextMillis(job.name());
        return new JobInfo(
                job.name(), job.options().job(), job.options().beforeUpdate() > 0, nextMillis.orElse(0L),
                nextMillis.filter(due -> due <= nowMillis).isPresent());
    }

    private JobInfo jobInfo(AddedJob job) {
        Optional<String> suspension = AddedJobRules.suspension(view.deployment(), job);
        Optional<Long> nextMillis = suspension.isPresent() ? Optional.empty() : nextMillis(job.name());
        return new JobInfo(job.name(), job.options(), false, nextMillis.orElse(0L),
                nextMillis.filter(due -> due <= nowMillis).isPresent(), Optional.of(job), suspension);
    }

    private Optional<Long> nextMillis(String job) {
        return Optional.ofNullable(planner.state().cursors().get(job)).map(ScheduleCursor::nextMillis);
    }
}
