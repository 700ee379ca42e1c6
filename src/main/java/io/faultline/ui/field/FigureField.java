package io.faultline.ui.field;

import com.vaadin.flow.component.html.Span;
import io.faultline.typed.Typed;
import io.faultline.typed.Writing;
import java.math.BigDecimal;

/// A number from a range, whole unless it may have decimals.
public final class FigureField extends TypedField<BigDecimal> {

    private final Writing writing = FormField.writing();
    private final long least;
    private final long most;
    private int decimals;
    private String unit = "";

    public FigureField(String label, long least, long most) {
        super(label);
        this.least = least;
        this.most = most;
        getElement().setAttribute("inputmode", "numeric");
    }

    public FigureField withDecimals(int number) {
        decimals = number;
        getElement().setAttribute("inputmode", "decimal");
        return this;
    }

    /// Stands behind the number, and may be typed behind it too.
    public FigureField in(String name) {
        unit = name;
        setSuffixComponent(new Span(name));
        return this;
    }

    @Override
    Typed<BigDecimal> typed(String text) {
        return new NumberRange(least, most, decimals, unit).read(writing, text);
    }

    @Override
    String shown(BigDecimal value) {
        return writing.shown(value);
    }
}
