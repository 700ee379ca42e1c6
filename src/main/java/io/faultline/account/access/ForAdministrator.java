package io.faultline.account.access;

import io.faultline.account.person.Person;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.security.access.prepost.PreAuthorize;

/// Only the administrator may call this method; see [Person#isAdministrator].
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@PreAuthorize("hasRole('INSTRUCTOR') and authentication.name == '" + Person.ADMINISTRATOR_NAME + "'")
public @interface ForAdministrator {}
