package io.faultline.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstructorRuleTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles                            | {"roles": ["Reader", "Teacher"]}                          | MATCH
            roles                            | {"roles": "Teacher"}                                      | MATCH
            roles                            | {"roles": ["teacher", "Teachers", null]}                  | NO_MATCH
            roles                            | {"groups": ["Teacher"], "roles": null}                    | NO_MATCH
            realm_access.roles               | {"realm_access": {"roles": ["Teacher"]}}                  | MATCH
            realm_access.roles               | {"realm_access": "Teacher"}                               | NO_MATCH
            resource_access.labs.test.roles  | {"resource_access": {"labs.test": {"roles": ["Teacher"]}}} | MATCH
            groups                           | {"_claim_names": {"groups": "src1"}}                      | OMITTED
            groups                           | {"hasgroups": true}                                       | OMITTED
            roles                            | {"_claim_names": {"groups": "src1"}, "hasgroups": true}   | NO_MATCH
            """)
    void evaluatesTheClaim(String claim, String claims, InstructorRule.Outcome expected) throws ParseException {
        assertThat(new InstructorRule(claim, List.of("Dean", "Teacher")).evaluate(JSONObjectUtils.parse(claims)))
                .isEqualTo(expected);
    }
}
