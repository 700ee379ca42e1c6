package io.faultline.advisor.figure;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Labels a component of a design fact for traces. The end of the component's name gives its unit.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Figure {

    String value();

    /// Whether zero or empty means that the scenario does not specify the value.
    boolean optional() default false;

    /// False for wording that a message already contains.
    boolean traced() default true;

    /// Whether zero means that the figure does not apply, so that traces leave it out.
    boolean sparse() default false;

    /// Whether a size is one of storage, which is shown in GiB or TiB, and not of memory.
    boolean storage() default false;
}
