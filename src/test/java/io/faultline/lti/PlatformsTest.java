package io.faultline.lti;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.CourseRoom;
import io.faultline.lti.PlatformSettings.Field;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpHeaders;

@Tag("long")
class PlatformsTest {

    private static final String URL = "https://moodle.example";

    @Test
    void theKeyIsGeneratedOnceAndOnlyForAPlatform() {
        var room = new CourseRoom().started();
        ToolKeys keys = room.get(ToolKeys.class);
        Platforms platforms = room.get(Platforms.class);
        assertThat(keys.publicKeySet()).isEqualTo("{\"keys\":[]}");

        assertThat(platforms.register(settings("http://moodle.example/token"))).containsOnlyKeys(Field.TOKEN_URL);
        assertThat(platforms.register(settings(URL))).isEmpty();
        assertThat(platforms.register(settings(URL))).containsOnlyKeys(Field.CLIENT_ID);
        assertThat(keys.publicKeySet())
                .contains("\"RS256\"")
                .doesNotContain("\"d\"")
                .isEqualTo(keys.publicKeySet());

        assertThat(platforms.remove(platforms.list().getFirst().platform().id()))
                .isTrue();
        room.learners("Ada");
        LtiRows.fill(room, room.assign(room.plan()));
        assertThat(platforms.list().getFirst().linkedClasses()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "HTTPS://Moodle.Example:443/a?b=c, https://moodle.example",
        "https://moodle.example:8443, https://moodle.example:8443",
        "http://localhost:8080/a, http://localhost:8080",
        "http://[::1]/a, http://[::1]",
        "http://127.0.0.1.example/a,",
        "http://moodle.example,",
        "https://moodle.example@other.example,",
        "javascript:alert(1),",
        "/relative,",
        "https://a b,"
    })
    void onlyHttpsAndLoopbackUrlsHaveAnOrigin(String url, @Nullable String origin) {
        assertThat(PlatformUrls.originOf(url)).isEqualTo(Optional.ofNullable(origin));
    }

    @Test
    void theScoresSegmentGoesBeforeTheQuery() {
        assertThat(PlatformUrls.appendPath(URL + "/a%2Fb/lineitem/?type_id=1&x=%20", "scores"))
                .isEqualTo(URL + "/a%2Fb/lineitem/scores?type_id=1&x=%20");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<a>; rel=\"first\", <b?x=1,2>; rel=\"next\" | b?x=1,2",
                "<a>;REL=next,<b>;rel=last | a",
                "<a>; rel=\"last next\" | a",
                "<a>; rel=\"differences\" |"
            })
    void theNextLinkIsFoundAmongOthers(String header, @Nullable String next) {
        var headers = new HttpHeaders();
        headers.add(HttpHeaders.LINK, header);
        assertThat(PlatformClient.nextLink(headers)).isEqualTo(Optional.ofNullable(next));
    }

    @ParameterizedTest
    @CsvSource({
        "Learner, LEARNER",
        "Learner V/membership#Instructor, INSTRUCTOR",
        "V/membership#Instructor V/membership/Instructor#TeachingAssistant, ASSISTANT",
        "urn:lti:role:ims/lis/TeachingAssistant, ASSISTANT",
        "V/institution/person#Instructor V/membership#Learner, LEARNER",
        "V/system/person#Administrator V/membership#Mentor, OTHER"
    })
    void onlyCourseRolesCount(String roles, PlatformRole expected) {
        List<String> names = PlatformSettings.split(roles.replace("V/", "http://purl.imsglobal.org/vocab/lis/v2/"));
        assertThat(PlatformRole.of(names)).isEqualTo(expected);
    }

    private static PlatformSettings settings(String tokenUrl) {
        return new PlatformSettings("Moodle", URL, "client", List.of("1"), URL, tokenUrl, URL, List.of(), "");
    }
}
