package io.faultline.console.values;

import io.faultline.console.budget.Budget;
import io.faultline.console.budget.SizeEstimator;
import java.util.ArrayList;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/// A list that one can add to, as .NET's `ArrayList` and `List[string]`: an array has its size for good.
public final class Growing extends ArrayList<@Nullable Object> {
    private static final long serialVersionUID = 1L;

    private final boolean typed;

    /// @param typed whether adding to it says nothing; an `ArrayList` says where
    public Growing(Collection<? extends @Nullable Object> first, boolean typed) {
        super(first);
        Budget.allocate(SizeEstimator.shallow(first));
        this.typed = typed;
    }

    boolean isTyped() {
        return typed;
    }
}
