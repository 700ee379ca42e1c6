package io.faultline.lab.course;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The final exam of a course: a build for one of its customers, and then an incident from each pool.
///
/// @param customers the IDs of their labs
/// @param incidentPools the IDs of the causes of each incident
@NullMarked
public record FinalExamPlan(List<String> customers, List<List<String>> incidentPools) {

    /// The ID of the lab that draws a customer.
    public static final String BUILD_ID = "final-exam-build";

    /// The start of the names that the incidents have in place of the ID of a unit.
    public static final String INCIDENT_NAME = "final-exam-";

    /// Returns the lab IDs of the parts, in their order.
    public List<String> partIds() {
        return Stream.concat(
                        Stream.of(BUILD_ID),
                        IntStream.rangeClosed(1, incidentPools.size())
                                .mapToObj(number -> CourseUnit.INCIDENT_PREFIX + INCIDENT_NAME + number))
                .toList();
    }
}
