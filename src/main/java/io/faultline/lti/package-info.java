/// Faultline as an LTI 1.3 Advantage tool: launch, deep linking, roster (NRPS) and grade return (AGS).
///
/// The administrator registers platforms with [Platforms], and instructors use [PlatformCourses]. A launch is
/// verified by [Launches], and then goes to [LaunchAdmission], [CourseLinking] or [DeepLinking]. [ScoreReconciler]
/// queues the released grades and [ScorePublisher] sends them. Spring Security and Nimbus read and write all
/// tokens.
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "coordination",
            "account",
            "account :: access",
            "account :: person",
            "course",
            "course :: *"
        })
package io.faultline.lti;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
