package io.lazuli.spec.web;

import io.lazuli.spec.role.SecretRef;

/**
 * Names the secret that the visitors of a deployment must send by HTTP Basic authentication. Each gateway reads the value itself.
 *
 * @param deploymentCreatedAtMillis tells the deployment from an earlier one of its name
 */
public record SitePassword(String project, SecretRef secret, long deploymentCreatedAtMillis) {}
