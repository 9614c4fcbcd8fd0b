package io.lazuli.systemtest.workflows;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.net.URI;

/** Connections to the workflow port, as the manual shows them for the Java SDK. */
public final class Channels {

    private Channels() {}

    /** @param endpoint such as {@code http://127.0.0.1:10003} */
    public static ManagedChannel plain(String endpoint) {
        return ManagedChannelBuilder.forTarget(URI.create(endpoint).getAuthority()).usePlaintext().build();
    }

    /** @param userAgent goes in front of the library's own */
    public static ManagedChannel plain(String endpoint, String userAgent) {
        return ManagedChannelBuilder.forTarget(URI.create(endpoint).getAuthority()).usePlaintext().userAgent(userAgent).build();
    }

    /** @param token empty for none */
    public static Channel toHub(Channel channel, String hub, String token) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("taskhub", Metadata.ASCII_STRING_MARSHALLER), hub);
        if (!token.isEmpty()) {
            headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        }
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
