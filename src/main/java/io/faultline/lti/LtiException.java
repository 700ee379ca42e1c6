package io.faultline.lti;

/// A refusal whose message is written for the user.
public class LtiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public LtiException(String message) {
        super(message);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
