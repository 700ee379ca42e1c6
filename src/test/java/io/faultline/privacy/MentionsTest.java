package io.faultline.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.classes.Identity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MentionsTest {

    private static final List<PersonalTerms> DELETED = List.of(
            new PersonalTerms("Al", new Identity("100", "al", "al@example.org", "Evening", "")),
            new PersonalTerms("Lee", Identity.NONE),
            new PersonalTerms("Zoë Łukasz (2)", new Identity("S-04711", "zlukasz", "", "", "")),
            new PersonalTerms("Sam Roe (1)", Identity.NONE),
            new PersonalTerms("王小明", Identity.NONE));
    private static final List<PersonalTerms> OTHERS = List.of(
            new PersonalTerms("Ann Lee", new Identity("1001", "", "val@example.org", "Evening", "")),
            new PersonalTerms("Al Green", Identity.NONE),
            new PersonalTerms("Sam Roe (2)", Identity.NONE));
    private static final Mentions MENTIONS = new Mentions(DELETED, OTHERS, true, "#");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Copied from Al.                         | Copied from #.
            Like Lee's, and LEE knew                | Like #'s, and # knew
            ask zoe lukasz, or Łukasz, Zoë          | ask #, or #
            Zoë Łukasz (2) was there (Zoë Łukasz)   | # was there (#)
            AL@example.org, zlukasz, s-04711.       | #, #, #.
            Sam Roe (1) and Sam Roe (2)             | # and Sam Roe (2)
            和王小明一样                            | 和#一样
            """)
    void namesAndIdsAreReplacedInComments(String text, String expected) {
        assertThat(MENTIONS.inFreeText(text, List.of())).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Also all of Leeds, et al.",
                "Ann Lee, Al Green and Lee-Smith",
                "Lee, Ann",
                "val@example.org or al@example.org.uk",
                "100 points in the Evening, ID number 1001",
                "Sam Roe"
            })
    void otherPeopleAndOrdinaryWordsAreKept(String text) {
        assertThat(MENTIONS.inFreeText(text, List.of())).isEqualTo(text);
    }

    @Test
    void aSingleNameMeansThePersonWhomTheCommentIsFor() {
        assertThat(MENTIONS.inFreeText("Good, Ms Lee", List.of("Ann Lee"))).isEqualTo("Good, Ms Lee");
    }

    @Test
    void composedValuesAndOtherClassesLoseOnlyDistinctiveTerms() {
        assertThat(MENTIONS.inValue("Lee Chan ID number 100, section Al")).isEqualTo("Lee Chan #, section Al");
        assertThat(new Mentions(DELETED, List.of(), false, "#").inFreeText("Al, Zoë Łukasz", List.of()))
                .isEqualTo("Al, #");
    }
}
