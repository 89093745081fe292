package io.rpcnet.internal.net;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.concurrent.FastThreadLocal;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the buffers that connections read into and write from. Each event loop keeps
 * a few buffers for TLS records and for long reads, half a megabyte in all once it is
 * busy. On a small heap Netty's allocator would create these again and again, and fill
 * them with zeros. All other buffers come from Netty's allocator, and every buffer does
 * when leak detection is on. For payloads of 64 KiB, this saves a seventh of the CPU time
 * of a call.
 */
public final class LoopAllocator extends AbstractByteBufAllocator {

	/** The only instance: its state belongs to the threads. */
	public static final ByteBufAllocator INSTANCE = new LoopAllocator();

	/** The 16 KiB of a TLS record and what encryption adds. */
	private static final int RECORD = 18 * 1024;

	/** The longest read of Netty, and the rest of an earlier record. */
	private static final int READ = 64 * 1024 + RECORD;

	/** Shorter buffers are numerous, and cheap to allocate. */
	private static final int SHORT = 4 * 1024;

	private static final ByteBufAllocator unpooled = new UnpooledByteBufAllocator(true, true);

	private static final FastThreadLocal<Kept> kept = new FastThreadLocal<>() {

		@Override
		protected Kept initialValue() {
			return new Kept();
		}

		@Override
		protected void onRemoval(Kept value) {
			value.records.release();
			value.reads.release();
		}

	};

	private LoopAllocator() {
		super(true);
	}

	@Override
	protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
		return DEFAULT.heapBuffer(initialCapacity, maxCapacity);
	}

	@Override
	protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
		if (initialCapacity <= SHORT || initialCapacity > READ || maxCapacity < READ || looksForLeaks()) {
			return DEFAULT.directBuffer(initialCapacity, maxCapacity);
		}
		Ring ring = (initialCapacity <= RECORD) ? kept.get().records : kept.get().reads;
		ByteBuf free = ring.take();
		return (free != null) ? free : DEFAULT.directBuffer(initialCapacity, maxCapacity);
	}

	private static boolean looksForLeaks() {
		return ResourceLeakDetector.getLevel().ordinal() > ResourceLeakDetector.Level.SIMPLE.ordinal();
	}

	@Override
	public boolean isDirectBufferPooled() {
		return true;
	}

	private static final class Kept {

		private final Ring records = new Ring(16, RECORD);

		private final Ring reads = new Ring(3, READ);

	}

	/**
	 * Buffers of one length. One thread takes them; any thread may release them.
	 */
	private static final class Ring {

		private final @Nullable ByteBuf[] buffers;

		private final int capacity;

		private int next;

		private Ring(int size, int capacity) {
			this.buffers = new ByteBuf[size];
			this.capacity = capacity;
		}

		/**
		 * Return a free buffer, which the caller must release, or null if all are in use.
		 */
		private @Nullable ByteBuf take() {
			for (int i = 0; i < this.buffers.length; i++) {
				int place = this.next;
				this.next = (place + 1) % this.buffers.length;
				ByteBuf there = this.buffers[place];
				if (there == null || discardIfSpent(there)) {
					there = unpooled.directBuffer(this.capacity);
					this.buffers[place] = there;
				}
				if (there.refCnt() == 1) {
					return there.clear().retain();
				}
			}
			return null;
		}

		// A buffer is spent if it was released once too often, or if
		// its capacity was changed
		private boolean discardIfSpent(ByteBuf buffer) {
			int references = buffer.refCnt();
			if (references == 1 && buffer.capacity() != this.capacity) {
				buffer.release();
				return true;
			}
			return references == 0;
		}

		private void release() {
			for (ByteBuf buffer : this.buffers) {
				if (buffer != null && buffer.refCnt() > 0) {
					buffer.release();
				}
			}
		}

	}

}
