package io.faultline.workbench.model;

import io.faultline.account.person.Person;

/// Who is in which attempt, for an instructor.
public record Sitting(Person who, AttemptRow attempt) {}
