package io.faultline.course.live;

import io.faultline.account.person.Person;
import io.faultline.workbench.model.AttemptId;
import java.time.Instant;
import java.util.Optional;

/// A learner who is waiting for help.
///
/// @param attempt the lab or sandbox from which they asked, if the staff may open it
/// @param message plain text; may be empty
public record HelpRequest(long id, Person learner, Optional<AttemptId> attempt, String message, Instant askedAt) {}
