package io.rpcnet.internal.frame;

import java.util.concurrent.TimeUnit;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.util.concurrent.Future;

/**
 * Schedules tasks on the event loop of a channel, and cancels them when the channel
 * closes.
 *
 * @param channel the channel
 */
public record ConnectionTimer(Channel channel) {

	/**
	 * Run a task on the event loop repeatedly until the connection is closed. After a
	 * pause of the whole process it runs once, not once for each missed time.
	 * @param task the task
	 * @param delay the time before the first run, in nanoseconds
	 * @param period the time from the end of one run to the next, in nanoseconds
	 * @return cancels the task
	 */
	public Future<?> repeat(Runnable task, long delay, long period) {
		return untilClosed(this.channel.eventLoop().scheduleWithFixedDelay(task, delay, period, TimeUnit.NANOSECONDS));
	}

	/**
	 * Run a task on the event loop once, unless the connection is closed before.
	 * @param task the task
	 * @param delay the time to wait, in nanoseconds
	 */
	public void schedule(Runnable task, long delay) {
		untilClosed(this.channel.eventLoop().schedule(task, delay, TimeUnit.NANOSECONDS));
	}

	private Future<?> untilClosed(Future<?> scheduled) {
		ChannelFutureListener cancellation = (closed) -> scheduled.cancel(false);
		this.channel.closeFuture().addListener(cancellation);
		// Connections last longer than most tasks
		scheduled.addListener((over) -> this.channel.closeFuture().removeListener(cancellation));
		return scheduled;
	}

}
