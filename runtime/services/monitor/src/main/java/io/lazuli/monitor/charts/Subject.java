package io.lazuli.monitor.charts;

import io.lazuli.fabric.api.FabricService.DeploymentInfo;

/** The cloud, or one life of a deployment. A later deployment of the same name is another subject. */
record Subject(String name, long createdAtMillis) {

    static final Subject CLOUD = new Subject("", 0);

    /** The series of all roles together. Each role of a deployment has a series by its name, too. */
    static final String TOTAL = "";
    /** The further series of the cloud. */
    static final String STORAGE = "storage";
    static final String NODES = "nodes";

    static Subject of(DeploymentInfo deployment) {
        return new Subject(deployment.name(), deployment.createdAtMillis());
    }
}
