package io.faultline.account;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.security.access.prepost.PreAuthorize;

/// Only the administrator may call this method; see [Person#isAdministrator].
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@PreAuthorize("hasRole('INSTRUCTOR') and authentication.name == '" + FirstInstructor.NAME + "'")
public @interface ForAdministrator {}
