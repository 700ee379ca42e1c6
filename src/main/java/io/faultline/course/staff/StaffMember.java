package io.faultline.course.staff;

import io.faultline.account.person.Person;
import io.faultline.course.classes.StaffRole;

/// An instructor account and its role in a class.
public record StaffMember(Person person, StaffRole role) {}
