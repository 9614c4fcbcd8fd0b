package io.lazuli.net.listen;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/** Ends an idle connection about a minute after its peer's machine has gone. The system's own default is two hours. */
public final class KeepAlive {

    private static final int IDLE_SECONDS = 30;
    private static final int INTERVAL_SECONDS = 10;
    private static final int PROBES = 3;

    private KeepAlive() {}

    /** A channel that lacks the options keeps the times of the system. */
    public static void enable(Channel channel) {
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), IDLE_SECONDS);
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), INTERVAL_SECONDS);
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
        channel.config().setOption(EpollChannels.option("TCP_KEEPIDLE"), IDLE_SECONDS);
        channel.config().setOption(EpollChannels.option("TCP_KEEPINTVL"), INTERVAL_SECONDS);
        channel.config().setOption(EpollChannels.option("TCP_KEEPCNT"), PROBES);
    }

    /** Sets the same limit while sent bytes are unacknowledged, when no probe leaves. Only for a peer that always reads. */
    public static void limitRetransmission(Channel channel) {
        channel.config().setOption(EpollChannels.option("TCP_USER_TIMEOUT"),
                (int) TimeUnit.SECONDS.toMillis(IDLE_SECONDS + PROBES * INTERVAL_SECONDS));
    }
}
