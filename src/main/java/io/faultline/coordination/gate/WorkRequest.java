package io.faultline.coordination.gate;

/// Describes work that asks the [WorkGate] for a slot.
public record WorkRequest(WorkKind kind, WorkOwner owner, WorkPriority priority) {

    /// Returns a request for new work.
    public static WorkRequest of(WorkKind kind, WorkOwner owner) {
        return new WorkRequest(kind, owner, WorkPriority.NEW_WORK);
    }

    public WorkRequest withPriority(WorkPriority other) {
        return new WorkRequest(kind, owner, other);
    }

    public WorkRequest withKind(WorkKind other) {
        return new WorkRequest(other, owner, priority);
    }
}
