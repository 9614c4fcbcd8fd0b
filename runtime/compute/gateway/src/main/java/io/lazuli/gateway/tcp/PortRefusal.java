package io.lazuli.gateway.tcp;

/** Why a connection to a private or public port has reached no instance. */
public enum PortRefusal { LIMIT, CLIENT_NETWORK, NO_INSTANCE, NO_CERTIFICATE, FOREIGN_HOST }
