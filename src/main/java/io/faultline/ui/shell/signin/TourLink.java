package io.faultline.ui.shell.signin;

import com.vaadin.flow.router.QueryParameters;
import java.util.Optional;

/// A link to one chapter of the tour, such as `/?intro=live-migration`.
public record TourLink(String chapter) {

    private static final String PARAMETER = "intro";

    /// Returns the chapter that an address names; empty if it names none.
    public static Optional<TourLink> of(QueryParameters query) {
        return query.getSingleParameter(PARAMETER)
                .filter(id -> id.matches("[a-z-]{1,40}"))
                .map(TourLink::new);
    }

    public QueryParameters parameters() {
        return QueryParameters.of(PARAMETER, chapter);
    }

    public String path() {
        return "/?" + PARAMETER + "=" + chapter;
    }
}
