package io.faultline.console;

/// A host that counts what scripts use, and can stop them or deny them memory.
final class CountingHost implements ScriptHost {
    long checkpoints;
    long stopAt = Long.MAX_VALUE;
    long reserved;
    long mostReserved;
    long available = Long.MAX_VALUE;

    @Override
    public boolean checkpoint() {
        return ++checkpoints < stopAt;
    }

    @Override
    public boolean reserve(Object holder, long bytes) {
        if (bytes > Math.max(reserved, available)) {
            return false;
        }
        reserved = bytes;
        mostReserved = Math.max(mostReserved, bytes);
        return true;
    }

    long operations() {
        return checkpoints * CHECKPOINT_OPERATIONS;
    }
}
