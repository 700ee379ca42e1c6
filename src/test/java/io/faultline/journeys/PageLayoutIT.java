package io.faultline.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PageLayoutIT extends Journey {
    @Test
    void aLongPagePassesAndEachFaultIsFound() {
        assertThat(problemsWith("p { height: 3000px }")).isEmpty();
        assertThat(problemsWith("p { width: 20px; overflow: auto }")).isEmpty();
        assertThat(problemsWith("p { width: 20px; overflow: hidden }")).containsExactly("Details is cut off");
        assertThat(problemsWith("p { height: 8px; overflow: hidden }")).containsExactly("Details is cut off");
        assertThat(problemsWith("p { width: 3000px }")).containsExactly("the page scrolls sideways");
        assertThat(problemsWith("p { margin-top: -20px }")).contains("Details overlaps Next");
        assertThat(problemsWith("button { margin-top: 3000px }")).containsExactly("button is not visible");
        assertThat(problemsWith("h1 { display: none }")).containsExactly("h1 is not visible");
    }

    private List<String> problemsWith(String css) {
        page.setContent("<style>" + css + "</style><h1>Answer</h1><button>Next</button><p>Details</p>");
        return PageLayout.problems(page, "h1", "button");
    }
}
