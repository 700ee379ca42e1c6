package io.faultline.advisor;

/// A rule that was switched off for this scenario. `title` is empty where no such rule is known; `wouldSpeak` is
/// whether it had something to say.
///
/// @param supersededBy the design rule that decides its subject in an assessment; empty if there is none
public record Silenced(String rule, String title, boolean wouldSpeak, String supersededBy) {

    public Silenced(String rule, String title, boolean wouldSpeak) {
        this(rule, title, wouldSpeak, "");
    }
}
