package io.faultline.workbench.model;

/// A retry is not possible. The message is for the learner.
public final class RetryRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RetryRefusedException(String message) {
        super(message);
    }
}
