package io.faultline.course.membership;

import io.faultline.account.person.Person;
import io.faultline.course.classes.Member;

/// A row of the roster.
public record RosterMember(Member member, LearnerStatus status) {

    public Person person() {
        return member.person();
    }
}
