package io.faultline.coordination.gate;

/// The account or browser session that asked for work. It is never an address, because a class shares one.
public record WorkOwner(String key) {

    /// Work that belongs to no single user, and has no limit per owner.
    public static final WorkOwner SERVER = new WorkOwner("server");

    public static WorkOwner account(Object id) {
        return new WorkOwner("account:" + id);
    }

    public static WorkOwner session(String id) {
        return new WorkOwner("session:" + id);
    }

    /// Leaves out the key, because a session ID must not reach a log.
    @Override
    public String toString() {
        return "WorkOwner";
    }
}
