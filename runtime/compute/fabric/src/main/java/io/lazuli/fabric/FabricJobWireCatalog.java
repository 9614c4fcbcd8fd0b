package io.lazuli.fabric;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.job.JobReply;
import io.lazuli.fabric.job.JobRequest;
import io.lazuli.kernel.wire.WireCatalog;

/** The fabric's messages about jobs: 1900–1999. A number never changes its meaning. */
public final class FabricJobWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(1900, Controller.AskJobs.class)
                .message(1901, JobRequest.StartRun.class)
                .message(1902, JobRequest.StopRun.class)
                .message(1903, JobRequest.FindRun.class)
                .message(1904, JobRequest.ListJobs.class)
                .message(1910, JobReply.Found.class)
                .message(1911, JobReply.Listed.class)
                .message(1912, JobReply.Refused.class)
                .message(1920, JobService.Trigger.class)
                .message(1921, JobService.RunCause.class)
                .message(1922, JobService.RunInfo.class)
                .message(1923, JobService.JobInfo.class)
                .message(1924, JobService.JobList.class)
                .message(1925, AddedJob.class)
                .message(1926, DeploymentRequest.AddJob.class)
                .message(1927, DeploymentRequest.RemoveJob.class)
                .message(1930, Controller.ListWork.class)
                .message(1931, ControllerReply.WorkListed.class)
                .message(1932, Work.class)
                .message(1933, Work.Kind.class)
                .message(1934, Work.Problem.class)
                .message(1935, Work.Receiver.class)
                .message(2260, Work.Obstacle.class)
                .message(2261, Work.Scaling.class);
    }
}
