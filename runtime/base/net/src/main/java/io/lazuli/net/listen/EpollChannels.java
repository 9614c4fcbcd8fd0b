package io.lazuli.net.listen;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.lang.reflect.Method;

/** What differs on a channel of the epoll transport, on which this module does not depend. Other channels are not changed. */
public final class EpollChannels {

    private static final String PACKAGE = "io.netty.channel.epoll.";
    private static final int EPOLLET = 1 << 31;

    private EpollChannels() {}

    /** The constant of this name in {@code EpollChannelOption}. */
    public static <T> ChannelOption<T> option(String name) {
        return ChannelOption.valueOf(PACKAGE + "EpollChannelOption#" + name);
    }

    /**
     * Must be called at the {@code ChannelInputShutdownEvent} of a channel that goes on writing. Netty 4.2.20 takes a socket out
     * of epoll when it waits for no event, and never adds it again. The next write that has to wait would fail. The flag for
     * edge triggering keeps the socket in, and reports a reset only once.
     */
    public static void keepWritable(Channel channel) {
        for (Class<?> type = channel.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(PACKAGE + "AbstractEpollChannel") && channel.isOpen()) {
                try {
                    Method setFlag = type.getDeclaredMethod("setFlag", int.class);
                    setFlag.setAccessible(true);
                    setFlag.invoke(channel, EPOLLET);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("a half-closed connection cannot be kept", e);
                }
            }
        }
    }
}
