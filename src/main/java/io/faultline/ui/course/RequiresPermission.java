package io.faultline.ui.course;

import io.faultline.course.classes.ClassPermission;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The permission that it takes to open a page of a class. [DeskLayout] checks it; the default is `VIEW`.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RequiresPermission {

    ClassPermission value();
}
